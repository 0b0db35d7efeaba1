package main

import (
	"context"
	"sync"
	"time"
)

const ledgerRate = 10

// A ledger creates distinct keys through all members during an incident, so that every lost write is noticed.
type ledger struct {
	driver
	progress *progress
	load     *load
	running  *sync.WaitGroup
}

func startLedger(c *cluster) (*ledger, error) {
	d, err := newGoDriver(c, c.members)
	if err != nil {
		return nil, err
	}
	l := &ledger{driver: d, progress: &progress{application: "ledger", layout: layoutAll}}
	l.load = newLoad(&client{name: "go", driver: l}, "ledger", ledgerRate, c.opts.incidentDuration)
	l.running = startLoads([]*load{l.load}, time.Now())
	return l, nil
}

func (l *ledger) write(ctx context.Context, name string) error {
	err := l.driver.write(ctx, name)
	l.progress.report(err)
	return err
}

// judge also checks that every member has applied each acknowledged write exactly once.
func (l *ledger) judge(members []*member, times timeline) (*applicationResult, error) {
	l.running.Wait()
	var found clientResult
	_, err := verifyWrites(members, l.load, &found)
	for _, violation := range found.Violations {
		l.progress.violatef("%s", violation)
	}
	times.end = times.repaired
	return l.progress.judge(times), err
}
