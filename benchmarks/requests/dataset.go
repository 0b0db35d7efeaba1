package main

import (
	"cmp"
	"context"
	"fmt"
	"hash/crc32"
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
)

// sortedBytes is long enough to tell any two generated values apart.
const sortedBytes = sharedBytes + 16

// A record describes one version of a key. Of the value, it keeps only a checksum and enough bytes to sort by.
type record struct {
	key, valuePrefix     string
	create, mod, version int64
	checksum             uint32
}

// A dataset is the model against which range responses are checked. Its records are in key order.
type dataset struct {
	past, current               []*record
	firstRevision, pastRevision int64
}

// A generator returns one version of the key with an index.
type generator func(index int, version int64) (key, value []byte)

// load creates keys in random order. After the past revision, it updates 10% of them.
func load(ctx context.Context, c *client, keys int, generate generator) (*dataset, error) {
	d := &dataset{current: make([]*record, keys)}
	var created, updated []int
	for i := range keys {
		created = append(created, i)
	}
	shuffle(created, 1)
	for i := 0; i < keys; i += 10 {
		updated = append(updated, created[i])
	}
	if err := d.write(ctx, c, created, 1, generate); err != nil {
		return nil, err
	}
	d.past = slices.Clone(d.current)
	d.firstRevision, d.pastRevision = d.past[created[0]].mod, d.past[created[keys-1]].mod
	if err := d.write(ctx, c, updated, 2, generate); err != nil {
		return nil, err
	}
	for _, records := range [][]*record{d.past, d.current} {
		slices.SortFunc(records, func(a, b *record) int { return cmp.Compare(a.key, b.key) })
	}
	return d, nil
}

func (d *dataset) write(ctx context.Context, c *client, indexes []int, version int64, generate generator) error {
	for batch := range slices.Chunk(indexes, 50) {
		txn, response := &pb.TxnRequest{}, &pb.TxnResponse{}
		for _, i := range batch {
			key, value := generate(i, version)
			txn.Success = append(txn.Success, putOp(&pb.PutRequest{Key: key, Value: value}))
			d.current[i] = &record{key: string(key), valuePrefix: string(value[:min(len(value), sortedBytes)]),
				version: version, checksum: crc32.ChecksumIEEE(value)}
		}
		if err := c.call(ctx, "Txn", txn, response); err != nil {
			return fmt.Errorf("loading: %w", err)
		}
		for _, i := range batch {
			d.current[i].create, d.current[i].mod = response.Header.Revision, response.Header.Revision
			if version > 1 {
				d.current[i].create = d.past[i].create
			}
		}
	}
	return nil
}

func putOp(put *pb.PutRequest) *pb.RequestOp {
	return &pb.RequestOp{Request: &pb.RequestOp_RequestPut{RequestPut: put}}
}

func rangeOp(read *pb.RangeRequest) *pb.RequestOp {
	return &pb.RequestOp{Request: &pb.RequestOp_RequestRange{RequestRange: read}}
}

func (q query) checkEncoded(c *client, encoded []byte) error {
	if q.method == "Range" {
		response := &pb.RangeResponse{}
		return cmp.Or(c.decode(encoded, response), q.check(response))
	}
	txn := &pb.TxnResponse{}
	if err := c.decode(encoded, txn); err != nil || len(txn.Responses) == 0 {
		return cmp.Or(err, expect(false, "the transaction has no responses"))
	}
	return q.check(txn.Responses[0].GetResponseRange())
}

// check compares a response with the model. It accepts ties in any order, because etcd's sort is not stable.
func (q query) check(response *pb.RangeResponse) error {
	expected := slices.DeleteFunc(slices.Clone(q.records), q.omits)
	slices.SortFunc(expected, q.compare)
	more := q.Limit > 0 && int64(len(expected)) > q.Limit
	if more {
		expected = expected[:q.Limit]
	}
	if int(response.GetCount()) != len(q.records) || len(response.Kvs) != len(expected) || response.More != more {
		return expect(false, "wrong response: %d of %d keys with more=%t, instead of %d of %d",
			len(response.GetKvs()), response.GetCount(), response.GetMore(), len(expected), len(q.records))
	}
	seen := make([]bool, len(q.records))
	for i, kv := range response.Kvs {
		at, found := slices.BinarySearchFunc(q.records, string(kv.Key),
			func(r *record, key string) int { return cmp.Compare(r.key, key) })
		if !found || seen[at] || q.omits(q.records[at]) || q.compare(q.records[at], expected[i]) != 0 {
			return expect(false, "wrong response: key %d is %q instead of %q", i, kv.Key, expected[i].key)
		}
		seen[at] = true
		r := q.records[at]
		hasValue := q.KeysOnly && len(kv.Value) == 0 || !q.KeysOnly && crc32.ChecksumIEEE(kv.Value) == r.checksum
		if !hasValue || kv.CreateRevision != r.create || kv.ModRevision != r.mod || kv.Version != r.version {
			return expect(false, "wrong response: the value or the revisions of %q differ", kv.Key)
		}
	}
	return nil
}

func (q query) omits(r *record) bool {
	return q.CountOnly ||
		q.MaxModRevision > 0 && (r.mod < q.MinModRevision || r.mod > q.MaxModRevision) ||
		q.MaxCreateRevision > 0 && (r.create < q.MinCreateRevision || r.create > q.MaxCreateRevision)
}

func (q query) compare(a, b *record) int {
	if q.SortOrder == pb.RangeRequest_DESCEND {
		a, b = b, a
	}
	switch q.SortTarget {
	case pb.RangeRequest_VERSION:
		return cmp.Compare(a.version, b.version)
	case pb.RangeRequest_CREATE:
		return cmp.Compare(a.create, b.create)
	case pb.RangeRequest_MOD:
		return cmp.Compare(a.mod, b.mod)
	case pb.RangeRequest_VALUE:
		return cmp.Compare(a.valuePrefix, b.valuePrefix)
	}
	return cmp.Compare(a.key, b.key)
}
