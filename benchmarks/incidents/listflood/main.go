// Command listflood measures an innocent client while another user floods a cluster with lists, before and after an
// operator limits that user. benchmarks/suites/list-flood starts the cluster, adds the users, and runs it.
package main

import (
	"context"
	"crypto/tls"
	"fmt"
	"log"
	"os"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
)

const (
	keys       = 2000
	valueBytes = 500
	floodCalls = 32
	rounds     = 3
	phase      = 10 * time.Second
	interval   = 5 * time.Millisecond
	timeout    = 10 * time.Second
	settling   = 2 * time.Second
)

// A sample holds the innocent client's latencies, and the flood's outcomes in the same time.
type sample struct {
	latencies               []time.Duration
	failures, lists, errors int64
}

var lists, listErrors atomic.Int64

func main() {
	log.SetFlags(0)
	if len(os.Args) < 4 {
		log.Fatal("usage: listflood ENDPOINTS QUOINCTL LIMIT...")
	}
	innocent, noisy := connect("innocent"), connect("noisy")
	for i := range keys {
		_, err := noisy.Put(context.Background(), fmt.Sprint("/noisy/", i), strings.Repeat("v", valueBytes))
		check(err)
	}
	var idle, flooded, limited sample
	for round := range rounds + 1 {
		idle.measure(innocent)
		stop := flood(noisy)
		flooded.measure(innocent)
		quota("set", os.Args[3:]...)
		time.Sleep(settling)
		limited.measure(innocent)
		stop()
		quota("remove")
		if round == 0 {
			// The first round warms the members up.
			idle, flooded, limited = sample{}, sample{}, sample{}
		}
	}
	fmt.Println("| phase | p99 | ratio | failed requests | lists/s | failed lists/s |\n|---|---|---|---|---|---|")
	idle.print("idle", &idle)
	flooded.print("flooded", &idle)
	limited.print("limited", &idle)
	if limited.p99() > 2*idle.p99() || limited.failures > 0 {
		log.Fatal("listflood: the limit did not protect the innocent client")
	}
}

func connect(user string) *clientv3.Client {
	client, err := clientv3.New(clientv3.Config{
		Endpoints:   strings.Split(os.Args[1], ","),
		Username:    user,
		Password:    user,
		DialTimeout: timeout,
		// The members of the script sign their own certificates.
		TLS:    &tls.Config{InsecureSkipVerify: true},
		Logger: zap.NewNop(),
	})
	check(err)
	return client
}

func quota(command string, limits ...string) {
	run := exec.Command(os.Args[2], append([]string{"quota", command, "--client-user=noisy"}, limits...)...)
	run.Stderr = os.Stderr
	check(run.Run())
}

// flood repeats each list as soon as it has ended, until the returned function is called.
func flood(client *clientv3.Client) (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	var workers sync.WaitGroup
	for range floodCalls {
		workers.Go(func() {
			for ctx.Err() == nil {
				call, done := context.WithTimeout(ctx, timeout)
				if _, err := client.Get(call, "/noisy/", clientv3.WithPrefix()); err == nil {
					lists.Add(1)
				} else {
					listErrors.Add(1)
				}
				done()
			}
		})
	}
	return func() {
		cancel()
		workers.Wait()
	}
}

// measure alternates puts and linearizable gets at a fixed rate. A request counts from the time at which it was due.
func (s *sample) measure(client *clientv3.Client) {
	listsBefore, errorsBefore := lists.Load(), listErrors.Load()
	latencies := make([]time.Duration, phase/interval)
	var failures atomic.Int64
	var calls sync.WaitGroup
	start := time.Now()
	for i := range latencies {
		due := start.Add(time.Duration(i) * interval)
		time.Sleep(time.Until(due))
		calls.Go(func() {
			ctx, done := context.WithTimeout(context.Background(), timeout)
			defer done()
			op := clientv3.OpGet("/innocent/key")
			if i%2 == 0 {
				op = clientv3.OpPut("/innocent/key", "value")
			}
			if _, err := client.Do(ctx, op); err != nil {
				failures.Add(1)
			}
			latencies[i] = time.Since(due)
		})
	}
	calls.Wait()
	s.latencies = append(s.latencies, latencies...)
	s.failures += failures.Load()
	s.lists += lists.Load() - listsBefore
	s.errors += listErrors.Load() - errorsBefore
}

func (s *sample) p99() time.Duration {
	slices.Sort(s.latencies)
	return s.latencies[len(s.latencies)*99/100]
}

func (s *sample) print(name string, idle *sample) {
	seconds := rounds * phase.Seconds()
	fmt.Printf("| %s | %v | %.2f | %d | %.1f | %.1f |\n", name, s.p99().Round(100*time.Microsecond),
		s.p99().Seconds()/idle.p99().Seconds(), s.failures, float64(s.lists)/seconds, float64(s.errors)/seconds)
}

func check(err error) {
	if err != nil {
		log.Fatal("listflood: ", err)
	}
}
