package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"sync"
	"sync/atomic"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

const (
	// The TTL is shorter than an incident, so a lease is lost if its renewals wait for the sick member.
	leaseSeconds   = 5
	catchUpTimeout = 30 * time.Second
)

// An observer holds the watches and leases of a Go client. Each has its own stream. The streams are opened one after
// another while the client is idle, so its round-robin balancer gives every member one of each kind.
type observer struct {
	watches []*watch
	leases  []*lease
	streams []io.Closer
}

type lease struct {
	id clientv3.LeaseID
	// abandoned is true after the client has stopped renewing the lease.
	abandoned atomic.Bool
}

type watch struct {
	kind string

	mutex      sync.Mutex // guards the fields below
	arrivals   map[int64]time.Time
	revision   int64
	duplicates int
	endReason  error
}

func startObserver(etcd *clientv3.Client, prefix string) (*observer, error) {
	o, ctx := &observer{}, etcd.Ctx()
	// Closing the client cancels ctx, which ends every wait below.
	timeout := time.AfterFunc(catchUpTimeout, func() { etcd.Close() })
	defer timeout.Stop()
	kinds := map[string]context.Context{"watch": ctx, "require-leader watch": clientv3.WithRequireLeader(ctx)}
	for kind, watchContext := range kinds {
		for range etcd.Endpoints() {
			stream := clientv3.NewWatcher(etcd)
			responses := stream.Watch(watchContext, prefix, clientv3.WithPrefix(), clientv3.WithCreatedNotify())
			if first := <-responses; !first.Created {
				return nil, errors.Join(errors.New("cannot create a watch"), first.Err())
			}
			w := &watch{kind: kind, arrivals: map[int64]time.Time{}}
			go w.receive(responses)
			o.watches, o.streams = append(o.watches, w), append(o.streams, stream)
		}
	}
	for range etcd.Endpoints() {
		granted, err := etcd.Grant(ctx, leaseSeconds)
		if err != nil {
			return nil, fmt.Errorf("cannot grant a lease: %w", err)
		}
		o.leases = append(o.leases, &lease{id: granted.ID})
	}
	for _, l := range o.leases {
		stream := clientv3.NewLease(etcd)
		o.streams = append(o.streams, stream)
		renewals, err := stream.KeepAlive(ctx, l.id)
		if err != nil {
			return nil, fmt.Errorf("cannot renew a lease: %w", err)
		}
		<-renewals
		go func() {
			for range renewals {
			}
			l.abandoned.Store(true)
		}()
	}
	return o, nil
}

func (o *observer) close() {
	for _, stream := range o.streams {
		stream.Close()
	}
}

func (o *observer) countLostLeases(admin *clientv3.Client, r *clientResult) error {
	for _, l := range o.leases {
		err := poll(readyTimeout, func(ctx context.Context) error {
			remaining, err := admin.TimeToLive(ctx, l.id)
			if err == nil && (remaining.TTL < 0 || l.abandoned.Load()) {
				r.LostLeases++
			}
			return err
		})
		if err != nil {
			return fmt.Errorf("cannot look up a lease: %w", err)
		}
	}
	return nil
}

// verifyWatches waits for the open watches to catch up, and compares their events with the result of verifyWrites.
func (o *observer) verifyWatches(acknowledged map[int64]time.Time, r *clientResult) {
	var last int64
	for revision := range acknowledged {
		last = max(last, revision)
	}
	end := time.Now().Add(catchUpTimeout)
	for _, w := range o.watches {
		for w.isBehind(last) && time.Now().Before(end) {
			time.Sleep(20 * time.Millisecond)
		}
		w.summarize(acknowledged, r)
	}
	if r.MissedEvents+r.DuplicateEvents > 0 {
		r.violatef("watches missed %d events, and got %d twice or out of order", r.MissedEvents, r.DuplicateEvents)
	}
}

func (w *watch) receive(responses clientv3.WatchChan) {
	reason := errors.New("closed without an error")
	for response := range responses {
		if err := response.Err(); err != nil {
			reason = err
		}
		w.mutex.Lock()
		for _, event := range response.Events {
			// Every write has its own revision.
			if event.Kv.ModRevision <= w.revision {
				w.duplicates++
			} else {
				w.revision = event.Kv.ModRevision
				w.arrivals[w.revision] = time.Now()
			}
		}
		w.mutex.Unlock()
	}
	w.mutex.Lock()
	defer w.mutex.Unlock()
	w.endReason = reason
}

func (w *watch) isBehind(revision int64) bool {
	w.mutex.Lock()
	defer w.mutex.Unlock()
	return w.endReason == nil && w.revision < revision
}

func (w *watch) summarize(acknowledged map[int64]time.Time, r *clientResult) {
	w.mutex.Lock()
	defer w.mutex.Unlock()
	r.DuplicateEvents += w.duplicates
	if w.endReason != nil {
		r.EndedWatches = append(r.EndedWatches, w.kind+": "+w.endReason.Error())
	}
	for revision, at := range acknowledged {
		arrival, arrived := w.arrivals[revision]
		if arrived && !at.IsZero() {
			r.LongestWatchDelay = max(r.LongestWatchDelay, int(arrival.Sub(at).Milliseconds()))
		} else if !arrived && (w.endReason == nil || revision < w.revision) {
			r.MissedEvents++
		}
	}
}
