package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log"
	"slices"
	"sync"
	"time"
)

const (
	// maxResponseBytes bounds the key range of a shape that returns all values, since a response cannot exceed 2 GiB.
	maxResponseBytes = 400e6
	maxRatio         = 3
	// A cheap shape is repeated for at least this long.
	minMeasuredTime = 150 * time.Millisecond
	rangeTimeout    = 5 * time.Minute
)

// A rangeStore is a member that holds the contents.
type rangeStore struct {
	*member
	data *dataset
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
	c, err := chooseContents(opts)
	if err != nil {
		return false, err
	}
	log.Printf("loading %d values of %d bytes on average, and warming up", c.keys, c.valueBytes)
	var stores [2]rangeStore
	var failures [2]error
	var loading sync.WaitGroup
	for i, program := range []string{opts.etcd, opts.quoin} {
		loading.Go(func() { failures[i] = stores[i].prepare(ctx, opts, program, c) })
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
		keys := c.keys
		if s[output] == 0 && s[limit] == 0 {
			keys = min(keys, maxResponseBytes/c.valueBytes)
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
	fmt.Printf("\n%d shapes on %s: %d failed, and %d took more than %d times etcd's CPU.\n",
		len(shapes), c.description, failed, above, maxRatio)
	if failed < len(shapes) {
		fmt.Printf("Worst shape: %v, with %.2f times etcd's CPU.\n", worst, worstRatio)
	}
	return failed+above == 0, ctx.Err()
}

func (p *rangeStore) prepare(ctx context.Context, opts *options, program string, c contents) (err error) {
	quota := fmt.Sprint("--quota-backend-bytes=", max(2<<30, 3*c.keys*c.valueBytes))
	if p.member, err = startMember(ctx, opts, program, 0, quota); err != nil {
		return err
	}
	if p.data, err = c.fill(ctx, p.admin); err != nil {
		return fmt.Errorf("%s: %w", program, err)
	}
	// The warm-up does not depend on the selected shapes. Errors are left for the measurement to report.
	for _, s := range slices.Repeat(coveringShapes(3, opts.seed), 3) {
		_, _ = p.fetch(ctx, s.query(p.data, c.warmUpKeys))
	}
	if !p.awaitQuiet(2*time.Second, 5*time.Minute) {
		return fmt.Errorf("%s does not become idle", program)
	}
	return nil
}

func (p *rangeStore) fetch(ctx context.Context, q query) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, rangeTimeout)
	defer cancel()
	return p.admin.fetch(ctx, q.method, q.request)
}

// measure returns the CPU milliseconds per request, including garbage collection and compilation that follow at once.
func (p *rangeStore) measure(ctx context.Context, s shape, keys, rounds int) (millis float64, err error) {
	q := s.query(p.data, keys)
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
