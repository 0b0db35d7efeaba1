package main

import (
	"cmp"
	"context"
	"errors"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

const (
	probeApplication = "probe"
	probeInterval    = 20 * time.Millisecond
)

// failoverLayouts have the clients that a rolling restart must not disturb.
var failoverLayouts = []string{layoutAll, layoutHAProxy}

// startProbe measures short pauses. In each layout, one client writes a key, and another one watches it.
func startProbe(t *trial, name string) error {
	return errors.Join(
		inLayouts(failoverLayouts, probeInterval, connected((*instance).putProbe))(t, name+"-puts"),
		inLayouts(failoverLayouts, probeInterval, connected((*instance).watchProbe))(t, name+"-events"))
}

func (i *instance) probeKey() string { return "/probe/" + i.progress.layout }

// putProbe waits for the response, so that a single slow put shows as a pause.
func (i *instance) putProbe(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	i.progress.report(errorOf(i.etcd.Put(ctx, i.probeKey(), "")))
	return nil
}

func (i *instance) watchProbe(ctx context.Context) error {
	var version int64
	for response := range i.etcd.Watch(clientv3.WithRequireLeader(ctx), i.probeKey()) {
		for _, e := range response.Events {
			if version != 0 && e.Kv.Version != version+1 {
				i.progress.violatef("a watch delivered version %d after version %d", e.Kv.Version, version)
			}
			version = e.Kv.Version
			i.progress.report(nil)
		}
		if err := response.Err(); err != nil {
			return err
		}
	}
	return cmp.Or(context.Cause(ctx), errWatchClosed)
}
