package main

import (
	"cmp"
	"context"
	"fmt"
	"os"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
)

const (
	largeValueBytes = 4096
	sharedBytes     = 200
	survivors       = 100
	putsPerTxn      = 125
	// Quoin builds its version index, which includes deleted keys, only for a store above 32 MiB.
	unreadKeys = 16_000
)

// contents describes the store on which ranges are compared.
type contents struct {
	description      string
	generate         generator
	keys, valueBytes int
	// deleted is the number of deleted keys between the current ones.
	deleted    int
	warmUpKeys int
}

func chooseContents(opts *options) (contents, error) {
	switch opts.store {
	case "deletions":
		deleted := cmp.Or(opts.keys, 200_000)
		return contents{description: fmt.Sprintf("%d keys among %d deleted ones", survivors, deleted),
			generate: distinctValue, keys: survivors, valueBytes: largeValueBytes, deleted: deleted, warmUpKeys: 5}, nil
	case "similar":
		keys := cmp.Or(opts.keys, 5000)
		return contents{description: fmt.Sprint(keys, " similar values"),
			generate: similarValue, keys: keys, valueBytes: largeValueBytes, warmUpKeys: 500}, nil
	}
	generate, podBytes, err := readPods(os.Getenv("BENCH_OBJECTS"))
	if err != nil {
		return contents{}, err
	}
	return contents{description: fmt.Sprint(opts.megabytes, " MB"),
		generate: generate, keys: opts.megabytes * 1e6 / podBytes, valueBytes: podBytes, warmUpKeys: 2000}, nil
}

func numberedKey(index int) []byte { return fmt.Appendf(nil, "/keys/%09d", index) }

func distinctValue(index int, version int64) (key, value []byte) {
	return numberedKey(index), randomValue(2*index+int(version), largeValueBytes)
}

// unreadValue returns a key outside the measured range.
func unreadValue(index int, version int64) (key, value []byte) {
	key, value = distinctValue(index, version)
	return append([]byte("/unread"), key...), value
}

// similarValue gives all values but the first the same beginning, so that a sort cannot skip a common prefix.
func similarValue(index int, version int64) (key, value []byte) {
	key, value = distinctValue(index, version)
	if index > 0 {
		value = append(make([]byte, sharedBytes), value[sharedBytes:]...)
	}
	return key, value
}

// fill writes the contents. The deletions are not compacted, so their history remains.
func (c contents) fill(ctx context.Context, store *client) (*dataset, error) {
	if c.deleted == 0 {
		return load(ctx, store, c.keys, c.generate)
	}
	if _, err := load(ctx, store, unreadKeys, unreadValue); err != nil {
		return nil, err
	}
	for first := 0; first < c.deleted; first += putsPerTxn {
		if err := c.putAndDelete(ctx, store, first, min(first+putsPerTxn, c.deleted)); err != nil {
			return nil, fmt.Errorf("loading: %w", err)
		}
	}
	d, err := load(ctx, store, c.keys, c.generate)
	// Otherwise, the result would depend on how many tombstones the storage engine happens to have dropped.
	return d, cmp.Or(err, store.call(ctx, "Defragment", &pb.DefragmentRequest{}, &pb.DefragmentResponse{}))
}

// putAndDelete writes the deleted keys with the numbers [first, end). It must run before the current keys are loaded.
func (c contents) putAndDelete(ctx context.Context, store *client, first, end int) error {
	key := func(n int) []byte { return fmt.Appendf(numberedKey(n*(c.keys-1)/c.deleted), "/%09d", n) }
	txn := &pb.TxnRequest{}
	for n := first; n < end; n++ {
		txn.Success = append(txn.Success, putOp(&pb.PutRequest{Key: key(n)}))
	}
	if err := store.call(ctx, "Txn", txn, &pb.TxnResponse{}); err != nil {
		return err
	}
	return store.call(ctx, "DeleteRange", &pb.DeleteRangeRequest{Key: key(first), RangeEnd: key(end)},
		&pb.DeleteRangeResponse{})
}
