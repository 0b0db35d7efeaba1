package main

import (
	"context"
	"strconv"
	"sync"
	"time"
)

const (
	requestTimeout = 10 * time.Second
	slowThreshold  = 250 * time.Millisecond
	writePrefix    = "/incidents/"
	readKey        = "/read"
)

// A driver sends requests through one client library. It is safe for concurrent use.
type driver interface {
	// write creates an object in a guarded transaction.
	write(ctx context.Context, name string) error
	// read sends a linearizable read.
	read(ctx context.Context) error
	// key returns the key under which write stores an object.
	key(name string) string
	close()
}

var externalDrivers = map[string]func(*cluster) (driver, error){
	"jetcd":     startJetcd,
	"etcd3":     startEtcd3,
	"apiserver": startAPIServer,
}

type client struct {
	driver
	name string
	// retriesWrites is true if the library repeats a write whose outcome is unknown.
	retriesWrites bool
}

// An outcome has the times of a request, relative to the start of its load.
type outcome struct {
	scheduled, finished time.Duration
	err                 error
}

// A load is the open-loop traffic of one client in one run. Each request owns its outcome until run returns.
type load struct {
	client        *client
	namePrefix    string
	interval      time.Duration
	start         time.Time
	writes, reads []outcome
}

func newLoad(c *client, runName string, rate int, duration time.Duration) *load {
	interval := time.Second / time.Duration(rate)
	count := int(duration / interval)
	return &load{
		client: c, namePrefix: runName + "-" + c.name + "-", interval: interval,
		writes: make([]outcome, count), reads: make([]outcome, count),
	}
}

func (l *load) name(write int) string { return l.namePrefix + strconv.Itoa(write) }
func (l *load) keyPrefix() string     { return l.client.key(l.namePrefix) }

func (l *load) run(start time.Time) {
	l.start = start
	var requests sync.WaitGroup
	var next time.Duration
	send := func(result *outcome, request func(context.Context) error) {
		scheduled := next
		next += l.interval / 2
		time.Sleep(time.Until(start.Add(scheduled)))
		requests.Go(func() {
			ctx, cancel := context.WithTimeout(context.Background(), requestTimeout)
			defer cancel()
			err := request(ctx)
			*result = outcome{scheduled, time.Since(start), err}
		})
	}
	for i := range l.writes {
		write := func(ctx context.Context) error { return l.client.write(ctx, l.name(i)) }
		// With strict alternation, a client that rotates over two members would send all writes to one of them.
		if i%2 == 0 {
			send(&l.writes[i], write)
			send(&l.reads[i], l.client.read)
		} else {
			send(&l.reads[i], l.client.read)
			send(&l.writes[i], write)
		}
	}
	requests.Wait()
}

func (l *load) summarize() *clientResult {
	r := &clientResult{Client: l.client.name, Errors: map[string][]int64{}}
	for kind, outcomes := range map[string][]outcome{"write": l.writes, "read": l.reads} {
		for _, o := range outcomes {
			wait := o.finished - o.scheduled
			r.Requests++
			r.LongestWait = max(r.LongestWait, int(wait.Milliseconds()))
			if o.err != nil {
				r.Failed++
				text := kind + ": " + o.err.Error()
				r.Errors[text] = append(r.Errors[text], o.scheduled.Milliseconds())
			} else if wait > slowThreshold {
				r.Slow++
			}
		}
	}
	return r
}
