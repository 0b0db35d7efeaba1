package main

import (
	"cmp"
	"context"
	"fmt"
	"hash/crc32"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
)

const (
	keysPerTxn      = 50
	smallValueBytes = 64
	eventBytes      = 600
	hotKeys         = 50
	// An API server attaches up to 1,000 events to one lease.
	eventsPerLease = 1000
	// shortTTL leaves a busy machine enough time to attach the keys.
	shortTTL      = 5
	expiryTimeout = 10 * time.Minute
)

// A workload writes short-lived keys under a prefix, and removes them again. It never reads a range, so its speed does
// not depend on the costs that the benchmark measures.
type workload struct {
	name, prefix string
	// live is the number of keys that exist at a compaction.
	live int
	// key returns the part of a key after the prefix.
	key func(number int) string
	// Each of the writers passes up to batch keys to one call of write.
	writers, batch int
	write          func(ctx context.Context, k *keyspace, first, end int) error
}

var workloads = []workload{
	{"queue", "/queue/", 1, ascendingName, 4, keysPerTxn, enqueueAndDequeue},
	{"locks", "/lock/", 1, ascendingName, 64, 1, lockInNewSession},
	{"leases", "/services/", 100, scatteredName, 64, 1, expiringKeys(smallValueBytes)},
	{"hot-keys", "/hot/", hotKeys, func(n int) string { return ascendingName(n % hotKeys) }, 4, hotKeys, putBatch},
	{"events", "/registry/events/", 500, scatteredName, 4, eventsPerLease, expiringKeys(eventBytes)},
	{"jobs", "/registry/jobs/", 500, scatteredName, 4, keysPerTxn, runJobs},
}

func ascendingName(number int) string { return fmt.Sprintf("%09d", number) }

// scatteredName spreads consecutive numbers over 50 namespaces, and randomly within each.
func scatteredName(number int) string {
	return fmt.Sprintf("namespace-%02d/%016x", number%50, uint64(number)*0x9e3779b97f4a7c15)
}

// A keyspace is the prefix of a workload on one member, with the model against which responses are checked.
type keyspace struct {
	workload
	member *member
	pods   generator
	// next is the number of the next new key.
	next int
	// current and past are in key order. past holds the keys at pastRevision.
	current, past []*record
	pastRevision  int64
}

func (k *keyspace) keyAt(number int) []byte { return []byte(k.prefix + k.key(number)) }

// end returns the end of the prefix's range. Every prefix ends in a slash.
func (k *keyspace) end() []byte { return []byte(k.prefix[:len(k.prefix)-1] + "0") }

func (k *keyspace) txn(ctx context.Context, operations ...*pb.RequestOp) (*pb.TxnResponse, error) {
	response := &pb.TxnResponse{}
	return response, k.member.admin.call(ctx, "Txn", &pb.TxnRequest{Success: operations}, response)
}

// each applies one operation to each of the keys [first, end), in transactions of 50.
func (k *keyspace) each(ctx context.Context, first, end int, operation func(number int) *pb.RequestOp) error {
	for ; first < end; first += keysPerTxn {
		txn := &pb.TxnRequest{}
		for n := first; n < min(first+keysPerTxn, end); n++ {
			txn.Success = append(txn.Success, operation(n))
		}
		if err := k.member.admin.call(ctx, "Txn", txn, nil); err != nil {
			return err
		}
	}
	return nil
}

func deleteOp(key []byte) *pb.RequestOp {
	return &pb.RequestOp{Request: &pb.RequestOp_RequestDeleteRange{RequestDeleteRange: &pb.DeleteRangeRequest{Key: key}}}
}

func (k *keyspace) deleteBatch(ctx context.Context, first, end int) error {
	return k.each(ctx, first, end, func(n int) *pb.RequestOp { return deleteOp(k.keyAt(n)) })
}

func putBatch(ctx context.Context, k *keyspace, first, end int) error {
	return k.each(ctx, first, end, func(n int) *pb.RequestOp {
		return putOp(&pb.PutRequest{Key: k.keyAt(n), Value: randomValue(n, smallValueBytes)})
	})
}

// enqueueAndDequeue also updates 50 keys outside the queue, once for every 1,000 keys.
func enqueueAndDequeue(ctx context.Context, k *keyspace, first, end int) error {
	if first/keysPerTxn%20 == 0 {
		err := k.each(ctx, 0, keysPerTxn, func(n int) *pb.RequestOp {
			return putOp(&pb.PutRequest{Key: fmt.Append(nil, "/state/", n), Value: randomValue(first+n, smallValueBytes)})
		})
		if err != nil {
			return err
		}
	}
	return cmp.Or(putBatch(ctx, k, first, end), k.deleteBatch(ctx, first, end))
}

// lockInNewSession sends the writes of a client that opens a session, locks, unlocks and closes the session.
func lockInNewSession(ctx context.Context, k *keyspace, number, _ int) error {
	c, lease := k.member.admin, &pb.LeaseGrantResponse{}
	if err := c.call(ctx, "LeaseGrant", &pb.LeaseGrantRequest{TTL: longTTL}, lease); err != nil {
		return err
	}
	return cmp.Or(c.call(ctx, "Put", &pb.PutRequest{Key: k.keyAt(number), Lease: lease.ID}, nil),
		c.call(ctx, "DeleteRange", &pb.DeleteRangeRequest{Key: k.keyAt(number)}, nil),
		c.call(ctx, "LeaseRevoke", &pb.LeaseRevokeRequest{ID: lease.ID}, nil))
}

// expiringKeys attaches each batch to a new lease, which is never renewed.
func expiringKeys(valueBytes int) func(context.Context, *keyspace, int, int) error {
	return func(ctx context.Context, k *keyspace, first, end int) error {
		lease := &pb.LeaseGrantResponse{}
		if err := k.member.admin.call(ctx, "LeaseGrant", &pb.LeaseGrantRequest{TTL: shortTTL}, lease); err != nil {
			return err
		}
		return k.each(ctx, first, end, func(n int) *pb.RequestOp {
			return putOp(&pb.PutRequest{Key: k.keyAt(n), Value: randomValue(n, valueBytes), Lease: lease.ID})
		})
	}
}

// runJobs creates objects, updates them twice and deletes them. The values are recorded pods.
func runJobs(ctx context.Context, k *keyspace, first, end int) error {
	for version := range int64(3) {
		err := k.each(ctx, first, end, func(n int) *pb.RequestOp {
			_, value := k.pods(n, version)
			return putOp(&pb.PutRequest{Key: k.keyAt(n), Value: value})
		})
		if err != nil {
			return err
		}
	}
	return k.deleteBatch(ctx, first, end)
}

// churn writes a number of short-lived keys, and returns when all of them are gone.
func (k *keyspace) churn(ctx context.Context, count int) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	start, end := k.next, k.next+count
	k.next = end
	var batches atomic.Int64
	var writing sync.WaitGroup
	for range k.writers {
		writing.Go(func() {
			for ctx.Err() == nil {
				first := start + int(batches.Add(1)-1)*k.batch
				if first >= end {
					return
				}
				if err := k.write(ctx, k, first, min(first+k.batch, end)); err != nil {
					cancel(fmt.Errorf("writing: %w", err))
				}
			}
		})
	}
	writing.Wait()
	return cmp.Or(context.Cause(ctx), k.awaitExpiry(ctx))
}

func (k *keyspace) awaitExpiry(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, expiryTimeout)
	defer cancel()
	for {
		response := &pb.LeaseLeasesResponse{}
		if err := k.member.admin.call(ctx, "LeaseLeases", &pb.LeaseLeasesRequest{}, response); err != nil {
			return fmt.Errorf("waiting for leases to expire: %w", err)
		}
		if len(response.Leases) == k.member.otherLeases {
			return nil
		}
		time.Sleep(250 * time.Millisecond)
	}
}

// put writes keys that stay, and returns their records in key order, and the last revision.
func (k *keyspace) put(ctx context.Context, keys []string) (records []*record, revision int64, err error) {
	for batch := range slices.Chunk(slices.Sorted(slices.Values(keys)), keysPerTxn) {
		var puts []*pb.RequestOp
		for _, key := range batch {
			k.next++
			puts = append(puts, putOp(&pb.PutRequest{Key: []byte(key), Value: randomValue(k.next, smallValueBytes), PrevKv: true}))
		}
		response, err := k.txn(ctx, puts...)
		if err != nil || len(response.Responses) != len(batch) {
			return nil, 0, cmp.Or(err, expect(false, "wrong response: a transaction lacks responses"))
		}
		revision = response.Header.GetRevision()
		for i, key := range batch {
			previous := response.Responses[i].GetResponsePut().GetPrevKv()
			records = append(records, &record{key: key, create: cmp.Or(previous.GetCreateRevision(), revision), mod: revision,
				version: previous.GetVersion() + 1, checksum: crc32.ChecksumIEEE(puts[i].GetRequestPut().Value)})
		}
	}
	return records, revision, nil
}

// replaceLiveKeys deletes the keys that the previous call left, and leaves the next ones. Hot keys are only updated.
func (k *keyspace) replaceLiveKeys(ctx context.Context) error {
	var keys []string
	for n := range k.live {
		keys = append(keys, string(k.keyAt(k.next+n)))
	}
	old := slices.DeleteFunc(slices.Clone(k.current), func(r *record) bool { return slices.Contains(keys, r.key) })
	err := k.each(ctx, 0, len(old), func(i int) *pb.RequestOp { return deleteOp([]byte(old[i].key)) })
	if err == nil {
		k.current, k.pastRevision, err = k.put(ctx, keys)
	}
	return err
}

// advance updates one live key, so that the revision before that update is a past one with different contents.
func (k *keyspace) advance(ctx context.Context) error {
	updated, revision, err := k.put(ctx, []string{k.current[0].key})
	if err == nil {
		k.past, k.pastRevision, k.current = k.current, revision-1, append(updated, k.current[1:]...)
	}
	return err
}

// age writes short-lived keys, leaves the live ones, compacts physically, and writes once more.
func (k *keyspace) age(ctx context.Context, count int) error {
	if err := k.churn(ctx, count); err != nil {
		return err
	}
	if err := k.replaceLiveKeys(ctx); err != nil {
		return err
	}
	err := k.member.admin.call(ctx, "Compact", &pb.CompactionRequest{Revision: k.pastRevision, Physical: true}, nil)
	return cmp.Or(err, k.advance(ctx))
}
