package main

import (
	"cmp"
	"context"
	"errors"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

const (
	// quietSeconds is a session TTL that outlasts the longest incident.
	quietSeconds = 2 * 60 * 60

	valueBefore = "before the watch"
	valueAfter  = "after the incident"
)

// A quietClient waits through the whole incident for one event. It reports one success when it begins to wait, and
// another one for the event. One goroutine owns it.
type quietClient struct {
	*instance
	key           string
	requireLeader bool
	// session belongs to a lock waiter.
	session *concurrency.Session
	// waiting is set after the first watch has been created, and restarted after that watch has failed.
	waiting, restarted bool
}

// startQuietClients starts two watches and a lock waiter in each layout.
func startQuietClients(t *trial, name string) error {
	for _, layout := range t.available(layouts) {
		t.newQuietClient(name+"-watch", layout).startWatch(false)
		t.newQuietClient(name+"-leader-watch", layout).startWatch(true)
		if err := t.newQuietClient(name+"-lock", layout).startWaiter(); err != nil {
			return err
		}
	}
	return nil
}

func (t *trial) newQuietClient(name, layout string) *quietClient {
	p := t.track(name, layout)
	p.quiet = true
	return &quietClient{instance: t.newInstance(layout, p), key: "/" + name + "/" + layout}
}

func (q *quietClient) startWatch(requireLeader bool) {
	q.requireLeader = requireLeader
	admin := q.trial.healthy.admin
	q.trial.releases = append(q.trial.releases, func(ctx context.Context) error {
		// The comparison makes a retry safe.
		unchanged := clientv3.Compare(clientv3.Value(q.key), "=", valueBefore)
		return errorOf(admin.Txn(ctx).If(unchanged).Then(clientv3.OpPut(q.key, valueAfter)).Commit())
	})
	go q.run(q.watch)
}

// startWaiter first takes the lock with another client.
func (q *quietClient) startWaiter() error {
	t := q.trial
	session, err := concurrency.NewSession(t.healthy.admin, concurrency.WithTTL(quietSeconds), concurrency.WithContext(t.ctx))
	if err != nil {
		return err
	}
	holder := concurrency.NewMutex(session, q.key)
	if err := poll(readyTimeout, holder.Lock); err != nil {
		return err
	}
	t.releases = append(t.releases, holder.Unlock)
	go q.run(q.lock)
	return nil
}

// run starts over after an error, and reports a finding if the first wait fails without a valid reason.
func (q *quietClient) run(wait func(context.Context) error) {
	q.repeat(retryInterval, func(_ *instance, ctx context.Context) error {
		if q.etcd == nil {
			if err := q.connect(); err != nil {
				return err
			}
			q.etcd.Watcher = notifyingWatcher{q.etcd.Watcher, q.markWaiting}
		}
		err := wait(ctx)
		if q.waiting && !q.restarted && ctx.Err() == nil {
			q.restarted = true
			if !q.accepts(err) {
				q.progress.findf("interrupted", "the wait failed, although the client had missed nothing: %v", err)
			}
		}
		return err
	})
}

func (q *quietClient) markWaiting() {
	if !q.waiting {
		q.waiting = true
		q.progress.report(nil)
	}
}

// accepts returns true for an error that the client has asked for, or that no store can prevent. A member that is
// killed or frozen cannot tell its watches where to resume.
func (q *quietClient) accepts(err error) bool {
	if errors.Is(err, rpctypes.ErrNoLeader) {
		return q.requireLeader
	}
	kind := q.trial.incident.kind()
	return errors.Is(err, rpctypes.ErrCompacted) && (kind == "killed" || kind == "frozen") && q.progress.layout != layoutHealthy
}

func (q *quietClient) watch(ctx context.Context) error {
	if !q.waiting {
		// A watch that resumes too early would deliver this put.
		call, cancel := context.WithTimeout(ctx, callTimeout)
		defer cancel()
		if _, err := q.etcd.Put(call, q.key, valueBefore); err != nil {
			return err
		}
	}
	watchContext := ctx
	if q.requireLeader {
		watchContext = clientv3.WithRequireLeader(ctx)
	}
	responses := q.etcd.Watch(watchContext, q.key)
	if q.restarted {
		// The key may have changed while the client had no watch.
		call, cancel := context.WithTimeout(ctx, callTimeout)
		defer cancel()
		current, err := q.etcd.Get(call, q.key)
		if err != nil {
			return err
		}
		if len(current.Kvs) == 1 && string(current.Kvs[0].Value) == valueAfter {
			q.progress.report(nil)
		}
	}
	received := false
	for response := range responses {
		for _, e := range response.Events {
			if received || string(e.Kv.Value) != valueAfter {
				q.progress.violatef("a watch repeated the event of revision %d, from %s", e.Kv.ModRevision, e.Kv.Value)
				continue
			}
			received = true
			q.progress.report(nil)
		}
		if err := response.Err(); err != nil {
			return err
		}
	}
	return cmp.Or(context.Cause(ctx), errWatchClosed)
}

// lock keeps the lock until the trial ends.
func (q *quietClient) lock(ctx context.Context) (err error) {
	if q.session == nil {
		q.session, err = concurrency.NewSession(q.etcd, concurrency.WithTTL(quietSeconds), concurrency.WithContext(q.trial.ctx))
		if err != nil {
			return err
		}
	}
	if err := concurrency.NewMutex(q.session, q.key).Lock(ctx); err != nil {
		return err
	}
	if !q.trial.released.Load() {
		q.progress.violatef("the waiter got the lock before its holder released it")
	}
	q.progress.report(nil)
	<-ctx.Done()
	return nil
}

// A notifyingWatcher calls a function after the member has responded to a new watch, also one inside a Mutex.
type notifyingWatcher struct {
	clientv3.Watcher
	created func()
}

func (w notifyingWatcher) Watch(ctx context.Context, key string, opts ...clientv3.OpOption) clientv3.WatchChan {
	defer w.created()
	return w.Watcher.Watch(ctx, key, opts...)
}

// releaseQuietClients writes the watched keys, and releases the locks.
func (t *trial) releaseQuietClients() error {
	t.released.Store(true)
	for _, release := range t.releases {
		if err := poll(t.cluster.opts.progressTimeout, release); err != nil {
			return errors.Join(errors.New("cannot release the quiet clients"), err)
		}
	}
	return nil
}
