package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

var errLeaseLost = errors.New("the lease was lost")

func (i *instance) grant(ctx context.Context) (clientv3.LeaseID, error) {
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	granted, err := i.etcd.Grant(ctx, sessionSeconds)
	if err != nil {
		return 0, err
	}
	return granted.ID, nil
}

// openSession returns a session that is closed when the context ends.
func (i *instance) openSession(ctx context.Context) (*concurrency.Session, error) {
	id, err := i.grant(ctx)
	if err != nil {
		return nil, err
	}
	session, err := concurrency.NewSession(i.etcd, concurrency.WithLease(id), concurrency.WithTTL(sessionSeconds))
	if err == nil {
		context.AfterFunc(ctx, func() { session.Close() })
	}
	return session, err
}

// acquire waits as long as the session lasts. It does not wait for the library's cleanup, which has no deadline.
func acquire(session *concurrency.Session, wait func(context.Context) error) error {
	result := make(chan error, 1)
	go func() { result <- wait(session.Ctx()) }()
	select {
	case err := <-result:
		return err
	case <-session.Done():
		return errLeaseLost
	}
}

// contend takes turns with the other layouts, so a waiter that hangs blocks them all.
func (i *instance) contend(ctx context.Context) error {
	session, err := i.openSession(ctx)
	for err == nil {
		mutex := concurrency.NewMutex(session, "/mutex")
		if err = acquire(session, mutex.Lock); err == nil {
			err = i.hold(ctx, mutex)
		}
	}
	return err
}

// hold reads and later writes a key. Every write is guarded by the mutex, so no other write may come between them.
func (i *instance) hold(ctx context.Context, mutex *concurrency.Mutex) error {
	const key = "/guarded"
	ctx, cancel := context.WithTimeout(ctx, holdTime+callTimeout)
	defer cancel()
	read, err := i.etcd.Get(ctx, key)
	if err != nil {
		return err
	}
	time.Sleep(holdTime)
	written, err := i.etcd.Txn(ctx).If(mutex.IsOwner()).Then(clientv3.OpPut(key, "", clientv3.WithPrevKV())).Commit()
	if err != nil {
		return err
	}
	if !written.Succeeded {
		return errLeaseLost
	}
	if other := written.Responses[0].GetResponsePut().GetPrevKv().GetModRevision(); other > read.Header.Revision {
		i.progress.violatef("the mutex had two owners at revision %d", other)
	}
	i.progress.report(nil)
	return mutex.Unlock(ctx)
}

// startElection starts a candidate in each layout. The one on the sick member is elected first.
func startElection(t *trial, name string) error {
	p := t.track(name, layoutLeader)
	for _, layout := range t.available(layouts) {
		go func() {
			if layout != layoutSick {
				p.await(time.Time{}, time.Now().Add(t.cluster.opts.progressTimeout))
			}
			t.newInstance(layout, p).repeat(retryInterval, connected((*instance).lead))
		}()
	}
	return nil
}

// lead follows the feed while it is elected. The errors of a mere candidate do not count.
func (i *instance) lead(ctx context.Context) error {
	session, err := i.openSession(ctx)
	if err != nil {
		return nil
	}
	election := concurrency.NewElection(session, "/election")
	if acquire(session, func(ctx context.Context) error { return election.Campaign(ctx, "") }) != nil {
		return nil
	}
	return fmt.Errorf("the leader stepped down: %w", i.follow(session.Ctx(), following{}))
}

// register keeps a key alive. A renewal is progress if the feed's client then finds the key.
func (i *instance) register(ctx context.Context) error {
	id, err := i.grant(ctx)
	if err != nil {
		return err
	}
	key := fmt.Sprintf("/services/%x", id)
	call, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	if _, err := i.etcd.Put(call, key, "", clientv3.WithLease(id)); err != nil {
		return err
	}
	renewals, err := i.etcd.KeepAlive(ctx, id)
	if err != nil {
		return err
	}
	for range renewals {
		call, cancel := context.WithTimeout(ctx, callTimeout)
		found, err := i.feed.etcd.Get(call, key)
		cancel()
		if err == nil && found.Count == 0 {
			err = errors.New("the lease was renewed, but its key is missing")
		}
		i.progress.report(err)
	}
	return errLeaseLost
}
