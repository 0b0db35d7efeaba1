package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"slices"
	"sync"
	"time"
)

const (
	// maxResponseBytes bounds the key range of a shape that returns all values, since a response cannot exceed 2 GiB.
	maxResponseBytes = 400e6
	maxRatio         = 3
	warmUpKeys       = 2000
	// A cheap shape is repeated for at least this long.
	minMeasuredTime = 150 * time.Millisecond
	rangeTimeout    = 5 * time.Minute
)

// A podStore is a member that holds the pods.
type podStore struct {
	*member
	pods *dataset
}

// compareRanges prints the CPU time that each shape takes on both stores.
func compareRanges(ctx context.Context, opts *options) (bool, error) {
	shapes := slices.DeleteFunc(coveringShapes(opts.strength, opts.seed),
		func(s shape) bool { return !opts.selects(s.String()) })
	if len(shapes) == 0 {
		return false, errNoCase
	}
	if opts.list {
		printNames(shapes)
		return true, nil
	}
	generate, podBytes, err := readPods(os.Getenv("BENCH_OBJECTS"))
	if err != nil {
		return false, err
	}
	pods := opts.megabytes * 1e6 / podBytes
	log.Printf("loading %d pods of %d bytes on average, and warming up", pods, podBytes)
	var stores [2]podStore
	var failures [2]error
	var loading sync.WaitGroup
	for i, program := range []string{opts.etcd, opts.quoin} {
		loading.Go(func() { failures[i] = stores[i].prepare(ctx, opts, program, pods, generate) })
	}
	loading.Wait()
	defer stores[0].stop()
	defer stores[1].stop()
	if err := errors.Join(failures[:]...); err != nil {
		return false, err
	}

	fmt.Println("| Shape | Keys in range | etcd, CPU ms | Quoin, CPU ms | Ratio |\n|---|---:|---:|---:|---:|")
	var worst shape
	worstRatio, above, failed := 0.0, 0, 0
	for _, s := range shapes {
		keys := pods
		if s[output] == 0 && s[limit] == 0 {
			keys = min(pods, maxResponseBytes/podBytes)
		}
		etcd, err := stores[0].measure(ctx, s, keys, opts.rounds)
		if err != nil {
			return false, fmt.Errorf("etcd, %v: %w", s, err)
		}
		quoin, err := stores[1].measure(ctx, s, keys, opts.rounds)
		if err != nil {
			failed++
			fmt.Printf("| %v | %d | %.2f | %v | |\n", s, keys, etcd, err)
			continue
		}
		ratio := quoin / etcd
		fmt.Printf("| %v | %d | %.2f | %.2f | %.2f |\n", s, keys, etcd, quoin, ratio)
		if ratio > worstRatio {
			worst, worstRatio = s, ratio
		}
		if ratio > maxRatio {
			above++
		}
	}
	fmt.Printf("\n%d shapes on %d MB: %d failed, and %d took more than %d times etcd's CPU.\n",
		len(shapes), opts.megabytes, failed, above, maxRatio)
	if failed < len(shapes) {
		fmt.Printf("Worst shape: %v, with %.2f times etcd's CPU.\n", worst, worstRatio)
	}
	return failed+above == 0, ctx.Err()
}

func (p *podStore) prepare(ctx context.Context, opts *options, program string, pods int, generate generator) (err error) {
	quota := fmt.Sprint("--quota-backend-bytes=", max(2<<30, opts.megabytes*3e6))
	if p.member, err = startMember(ctx, opts, program, 0, quota); err != nil {
		return err
	}
	if p.pods, err = load(ctx, p.admin, pods, generate); err != nil {
		return fmt.Errorf("%s: %w", program, err)
	}
	// The warm-up does not depend on the selected shapes. Errors are left for the measurement to report.
	for _, s := range slices.Repeat(coveringShapes(3, opts.seed), 3) {
		_, _ = p.fetch(ctx, s.query(p.pods, warmUpKeys))
	}
	if !p.awaitQuiet(2*time.Second, 5*time.Minute) {
		return fmt.Errorf("%s does not become idle", program)
	}
	return nil
}

func (p *podStore) fetch(ctx context.Context, q query) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, rangeTimeout)
	defer cancel()
	return p.admin.fetch(ctx, q.method, q.request)
}

// measure returns the CPU milliseconds per request, including garbage collection and compilation that follow at once.
func (p *podStore) measure(ctx context.Context, s shape, keys, rounds int) (millis float64, err error) {
	q := s.query(p.pods, keys)
	var times []float64
	var response []byte
	for range rounds {
		before, requests := p.cpu(), 0
		for began := time.Now(); requests == 0 || time.Since(began) < minMeasuredTime; requests++ {
			if response, err = p.fetch(ctx, q); err != nil {
				return 0, err
			}
		}
		p.awaitQuiet(30*time.Millisecond, 2*time.Second)
		times = append(times, (p.cpu()-before).Seconds()*1000/float64(requests))
	}
	slices.Sort(times)
	return times[rounds/2], cmp.Or(expect(times[0] > 0, "the member exited"), q.checkEncoded(p.admin, response))
}

func printNames[T fmt.Stringer](cases []T) {
	for _, c := range cases {
		fmt.Println(c)
	}
}
