package main

import (
	"bytes"
	"fmt"
	"math"
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"google.golang.org/protobuf/proto"
)

func readScenarios(opts *options) []scenario {
	var all []scenario
	for _, s := range coveringShapes(opts.strength, opts.seed) {
		all = append(all, scenario{"range-" + s.String(), func(c *crowd) { c.list(s, c.listed(), math.MaxInt) }})
	}
	return append(all,
		scenario{"get", func(c *crowd) { get(c, 100) }},
		scenario{"get-large", func(c *crowd) { get(c, c.largeValue()) }},
		scenario{"list-large", func(c *crowd) { c.list(shape{}, c.dataset(4000, 10_000), c.bySize(4000, 400, 30)) }},
		scenario{"list-stream", func(c *crowd) { rangeStream(c, c.listed()) }})
}

var writeScenarios = []scenario{
	{"put", func(c *crowd) { putAndDelete(c, 100) }},
	{"put-large", func(c *crowd) { putAndDelete(c, c.largeValue()) }},
	{"txn-guarded", guardedUpdates},
	{"txn-put-and-range", putAndRange},
	{"delete-prefix", func(c *crowd) { deletePrefixes(c, c.bySize(40, 1, 1), c.bySize(100, 100, 5)) }},
	{"compact", compact},
}

// listed returns 40 MB for one client, 0.7 MB for 50, and 0.1 MB for 1,000.
func (c *crowd) listed() *dataset {
	return c.dataset(c.bySize(4000, 9000, 200), c.bySize(10_000, 58, 480))
}

func (c *crowd) largeValue() int { return c.bySize(1_500_000, 1_000_000, 100_000) }

func (c *crowd) list(s shape, d *dataset, keys int) {
	if d != nil {
		c.query(s.query(d, keys))
	}
}

func (c *crowd) query(q query) { c.fetchSame(q.method, q.request, q.checkEncoded) }

func get(c *crowd, size int) {
	d, err := load(c.ctx, c.member.admin, 1, func(int, int64) ([]byte, []byte) { return c.key(0), randomValue(0, size) })
	if c.fail(err); err == nil {
		q := shape{}.query(d, 1)
		q.RangeEnd = nil
		c.query(q)
	}
}

func rangeStream(c *crowd, d *dataset) {
	if d == nil {
		return
	}
	q := shape{}.query(d, math.MaxInt)
	c.download("RangeStream", q.request, func(own *client, chunks [][]byte) error {
		// Decoding concatenated messages merges them.
		merged := &pb.RangeStreamResponse{}
		if err := own.decode(slices.Concat(chunks...), merged); err != nil {
			return err
		}
		return q.check(merged.RangeResponse)
	})
}

func putAndDelete(c *crowd, size int) {
	c.send("Put", func(i int) proto.Message { return &pb.PutRequest{Key: c.key(i), Value: randomValue(i, size)} })
	ask(c.with("prev_kv"), "Put",
		func(i int) proto.Message { return &pb.PutRequest{Key: c.key(i), Value: c.key(i), PrevKv: true} },
		func(i int, r *pb.PutResponse) bool { return bytes.Equal(r.PrevKv.GetValue(), randomValue(i, size)) })
	ask(c, "DeleteRange",
		func(i int) proto.Message { return &pb.DeleteRangeRequest{Key: c.key(i)} },
		func(_ int, r *pb.DeleteRangeResponse) bool { return r.Deleted == 1 })
}

// guardedUpdates sends Kubernetes' transaction twice. The second one conflicts, and returns the stored value.
func guardedUpdates(c *crowd) {
	const size = 10_000
	update := func(i int) proto.Message {
		return &pb.TxnRequest{
			Compare: []*pb.Compare{{Key: c.key(i), Target: pb.Compare_MOD, TargetUnion: &pb.Compare_ModRevision{}}},
			Success: []*pb.RequestOp{putOp(&pb.PutRequest{Key: c.key(i), Value: randomValue(i, size)})},
			Failure: []*pb.RequestOp{rangeOp(&pb.RangeRequest{Key: c.key(i)})},
		}
	}
	ask(c, "Txn", update, func(_ int, r *pb.TxnResponse) bool { return r.Succeeded })
	ask(c.with("conflict"), "Txn", update, func(i int, r *pb.TxnResponse) bool {
		return len(r.Responses) == 1 && hasValues(r.Responses[0].GetResponseRange().GetKvs(), 1, i, size)
	})
}

// hasValues returns true if there are count records, with the random values of consecutive seeds.
func hasValues(kvs []*mvccpb.KeyValue, count, firstSeed, size int) bool {
	for i, kv := range kvs {
		if !bytes.Equal(kv.Value, randomValue(firstSeed+i, size)) {
			return false
		}
	}
	return len(kvs) == count
}

func putAndRange(c *crowd) {
	if d := c.dataset(4000, 10_000); d != nil {
		c.query(shape{}.query(d, c.bySize(4000, 100, 10)).inTxn(putOp(&pb.PutRequest{Key: c.key(0)})))
	}
}

// deletePrefixes lets each client write keys in transactions, and then delete all of them with prev_kv.
func deletePrefixes(c *crowd, txns, putsPerTxn int) {
	const size = 10_000
	keys := txns * putsPerTxn
	for first := 0; first < keys; first += putsPerTxn {
		c.send("Txn", func(i int) proto.Message {
			txn := &pb.TxnRequest{}
			for k := first; k < first+putsPerTxn; k++ {
				put := &pb.PutRequest{Key: fmt.Appendf(c.key(i), "/%04d", k), Value: randomValue(i*keys+k, size)}
				txn.Success = append(txn.Success, putOp(put))
			}
			return txn
		})
	}
	ask(c, "DeleteRange",
		func(i int) proto.Message {
			return &pb.DeleteRangeRequest{Key: c.key(i), RangeEnd: c.key(i + 1), PrevKv: true}
		},
		func(i int, r *pb.DeleteRangeResponse) bool { return hasValues(r.PrevKvs, keys, i*keys, size) })
}

// compact must follow the scenarios that read a past revision.
func compact(c *crowd) {
	put := &pb.PutResponse{}
	c.admin("Put", &pb.PutRequest{Key: c.key(0)}, put)
	c.send("Compact", same(&pb.CompactionRequest{Revision: put.Header.GetRevision(), Physical: true}), "has been compacted")
}
