package main

import (
	"cmp"
	"context"
	"errors"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

var errWatchClosed = errors.New("the watch was closed")

// list returns the revision of the list.
func (i *instance) list(ctx context.Context, streamed bool) (int64, error) {
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	i.listing()
	response, err := getRange(ctx, i.etcd, streamed, feedPrefix, clientv3.WithPrefix())
	if err != nil {
		return 0, err
	}
	var version int64
	for _, kv := range response.Kvs {
		version = kv.Version
	}
	i.listed(version)
	return response.Header.GetRevision(), nil
}

type following struct{ streamed, requireLeader, once bool }

// follow lists the feed, and then watches it.
func (i *instance) follow(ctx context.Context, how following) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	revision, err := i.list(ctx, how.streamed)
	if err != nil {
		return err
	}
	if how.requireLeader {
		ctx = clientv3.WithRequireLeader(ctx)
	}
	for response := range i.etcd.Watch(ctx, feedPrefix, clientv3.WithPrefix(), clientv3.WithRev(revision+1)) {
		for _, e := range response.Events {
			i.updated(e.Kv.Version)
		}
		if err := response.Err(); err != nil || how.once && len(response.Events) > 0 {
			return err
		}
	}
	return cmp.Or(context.Cause(ctx), errWatchClosed)
}

func (i *instance) cache(ctx context.Context) error {
	return i.follow(ctx, following{requireLeader: true})
}

func (i *instance) streamCache(ctx context.Context) error {
	return i.follow(ctx, following{requireLeader: true, streamed: true})
}

func (i *instance) streamList(ctx context.Context) error {
	i.progress.report(errorOf(i.list(ctx, true)))
	return nil
}

// visit connects, waits for one event, and leaves.
func (i *instance) visit(ctx context.Context) (err error) {
	if i.etcd, err = i.dial(ctx, i.trial.cluster.user(), i.endpoints); err != nil {
		return err
	}
	return i.follow(ctx, following{requireLeader: true, once: true})
}

// addWatches keeps one watch open, and adds short-lived ones to its stream.
func (i *instance) addWatches(ctx context.Context) error {
	revision, err := i.list(ctx, false)
	if err != nil {
		return err
	}
	lasting := i.etcd.Watch(clientv3.WithRequireLeader(ctx), "/configuration", clientv3.WithRev(revision+1))
	// The client drops a watch's last error unless the application takes it within 250 ms.
	ended := make(chan error, 1)
	go func() {
		var err error
		for response := range lasting {
			err = cmp.Or(err, response.Err())
		}
		ended <- cmp.Or(err, context.Cause(ctx), errWatchClosed)
	}()
	for ticks := time.Tick(retryInterval); ; {
		select {
		case err := <-ended:
			return err
		case <-ticks:
			if err := i.follow(ctx, following{requireLeader: true, once: true}); err != nil {
				i.progress.report(err)
			}
		}
	}
}
