package main

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// verifyWrites checks a finished load against the data of every member. It returns the revisions of the stored writes,
// each with the time of its acknowledgment, or with the zero time if the client got an error.
func verifyWrites(members []*member, l *load, r *clientResult) (map[int64]time.Time, error) {
	acknowledged := map[string]time.Time{}
	for i, write := range l.writes {
		if write.err == nil {
			acknowledged[l.client.key(l.name(i))] = l.start.Add(write.finished)
		}
	}
	revisions := map[int64]time.Time{}
	for _, m := range members {
		var stored *clientv3.GetResponse
		err := poll(readyTimeout, func(ctx context.Context) (err error) {
			stored, err = m.admin.Get(ctx, l.keyPrefix(), clientv3.WithPrefix())
			return err
		})
		if err != nil {
			return nil, fmt.Errorf("cannot read the data of %s: %w", m.name, err)
		}
		lost := maps.Clone(acknowledged)
		var repeated []string
		for _, kv := range stored.Kvs {
			key := string(kv.Key)
			delete(lost, key)
			revisions[kv.CreateRevision] = acknowledged[key]
			if kv.Version > 1 {
				repeated = append(repeated, key)
			}
		}
		r.LostWrites = max(r.LostWrites, len(lost))
		r.RepeatedWrites = max(r.RepeatedWrites, len(repeated))
		if len(lost) > 0 {
			r.violatef("%s lost %d acknowledged writes, such as %s", m.name, len(lost), slices.Sorted(maps.Keys(lost))[0])
		}
		if len(repeated) > 0 && !l.client.retriesWrites {
			r.violatef("%s applied %d writes twice, such as %s", m.name, len(repeated), repeated[0])
		}
	}
	return revisions, nil
}
