package main

import (
	"math/bits"
	"math/rand/v2"
	"slices"
	"strings"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/protobuf/proto"
)

// The options of a range, as indexes of levels and of a shape.
const (
	target = iota
	order
	output
	limit
	filter
	past
	inTxn
)

// levels names the values of each option. The targets have the order of RangeRequest.SortTarget.
var levels = [...][]string{
	target: {"key", "version", "create", "mod", "value"},
	order:  {"asc", "desc"},
	output: {"", "keys", "count"},
	limit:  {"", "limit1", "limit500"},
	filter: {"", "modfilter", "createfilter"},
	past:   {"", "past"},
	inTxn:  {"", "txn"},
}

// A shape selects one level of each option.
type shape [len(levels)]int8

var commonShapes = []shape{
	{}, {order: 1}, {output: 1}, {output: 2}, {limit: 2, past: 1}, {order: 1, output: 1, limit: 1}, {target: 3},
}

func (s shape) String() string {
	var words []string
	for option, level := range s {
		if word := levels[option][level]; word != "" {
			words = append(words, word)
		}
	}
	return strings.Join(words, "-")
}

// coveringShapes returns the common shapes, and adds others greedily until every combination of the levels of any
// strength options occurs.
func coveringShapes(strength int, seed uint64) []shape {
	all := []shape{{}}
	for option := range levels {
		for _, s := range all {
			for s[option] = 1; int(s[option]) < len(levels[option]); s[option]++ {
				all = append(all, s)
			}
		}
	}
	shuffle(all, seed)
	combinations := map[shape][]shape{}
	for _, s := range all {
		combinations[s] = s.combinations(strength)
	}
	chosen := slices.Clone(commonShapes)
	covered := map[shape]bool{}
	for {
		for _, s := range chosen {
			for _, combination := range combinations[s] {
				covered[combination] = true
			}
		}
		for _, s := range all {
			combinations[s] = slices.DeleteFunc(combinations[s], func(c shape) bool { return covered[c] })
		}
		best := slices.MaxFunc(all, func(a, b shape) int { return len(combinations[a]) - len(combinations[b]) })
		if len(combinations[best]) == 0 {
			return chosen
		}
		chosen = append(chosen, best)
	}
}

// combinations returns the copies of s in which all but strength options are -1.
func (s shape) combinations(strength int) (all []shape) {
	for mask := range uint(1) << len(s) {
		if bits.OnesCount(mask) == strength {
			combination := s
			for option := range s {
				if mask>>option&1 == 0 {
					combination[option] = -1
				}
			}
			all = append(all, combination)
		}
	}
	return all
}

func shuffle[T any](items []T, seed uint64) {
	rand.New(rand.NewPCG(seed, 0)).Shuffle(len(items), func(i, j int) { items[i], items[j] = items[j], items[i] })
}

// A query is a shape applied to the first keys of a dataset.
type query struct {
	*pb.RangeRequest
	method  string
	request proto.Message
	// records has the keys of the range at the query's revision, in key order.
	records []*record
}

func (s shape) query(d *dataset, keys int) query {
	keys = min(keys, len(d.current))
	r := &pb.RangeRequest{
		Key:        []byte(d.current[0].key),
		RangeEnd:   []byte(d.current[keys-1].key + "\x00"),
		SortTarget: pb.RangeRequest_SortTarget(s[target]),
		KeysOnly:   s[output] == 1,
		CountOnly:  s[output] == 2,
		Limit:      []int64{0, 1, 500}[s[limit]],
	}
	if s[order] == 1 {
		r.SortOrder = pb.RangeRequest_DESCEND
	} else if s[target] != 0 {
		r.SortOrder = pb.RangeRequest_ASCEND
	}
	// A filter keeps about half of the keys.
	quarter := (d.pastRevision - d.firstRevision) / 4
	switch s[filter] {
	case 1:
		r.MinModRevision, r.MaxModRevision = d.firstRevision+quarter, d.pastRevision-quarter
	case 2:
		r.MinCreateRevision, r.MaxCreateRevision = d.firstRevision+quarter, d.pastRevision-quarter
	}
	q := query{r, "Range", r, d.current[:keys]}
	if s[past] == 1 {
		r.Revision, q.records = d.pastRevision, d.past[:keys]
	}
	if s[inTxn] == 1 {
		return q.inTxn()
	}
	return q
}

// inTxn returns the query as the first operation of a transaction.
func (q query) inTxn(others ...*pb.RequestOp) query {
	q.method, q.request = "Txn", &pb.TxnRequest{Success: append([]*pb.RequestOp{rangeOp(q.RangeRequest)}, others...)}
	return q
}
