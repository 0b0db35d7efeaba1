package main

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
)

const (
	pageSize      = 100
	watchedWrites = 20
	// A sample has at least this many requests, so that one garbage collection does not decide it.
	minSampleRequests = 3
	// A sample counts only if the JIT compilers took less than 1/20 of its CPU time.
	compilerShare = 20
	// maxDiscarded limits the samples that are repeated because the JIT compilers were busy.
	maxDiscarded = 20
)

// A probe is a request whose CPU time is measured. prepare returns a function that sends it and checks the response.
type probe struct {
	name    string
	prepare func(ctx context.Context, k *keyspace) (send func() error, err error)
}

// probes has the reads first, because a write can make a storage engine reorganize its data.
var probes = []probe{
	{"get", func(ctx context.Context, k *keyspace) (func() error, error) {
		return k.reader(ctx, &pb.RangeRequest{Key: []byte(k.current[0].key)}, k.current[:1]), nil
	}},
	{"first-key", func(ctx context.Context, k *keyspace) (func() error, error) {
		return k.reader(ctx, &pb.RangeRequest{Key: []byte(k.prefix), RangeEnd: k.end(), Limit: 1}, k.current), nil
	}},
	{"past-list", func(ctx context.Context, k *keyspace) (func() error, error) {
		return k.lister(ctx, k.pastRevision, k.past), nil
	}},
	{"pages", listInPages},
	{"lock", requestLock},
	{"watch", watchFromPast},
}

func (k *keyspace) reader(ctx context.Context, request *pb.RangeRequest, records []*record) func() error {
	q := query{RangeRequest: request, records: records}
	return func() error {
		response := &pb.RangeResponse{}
		return cmp.Or(k.member.admin.call(ctx, "Range", request, response), q.check(response))
	}
}

func (k *keyspace) lister(ctx context.Context, revision int64, records []*record) func() error {
	return k.reader(ctx, &pb.RangeRequest{Key: []byte(k.prefix), RangeEnd: k.end(), Revision: revision}, records)
}

// listInPages lists as an API server does during writes: the pages after the first are at a past revision. It reads the
// first page at that revision too, so that a list of one page differs from first-key.
func listInPages(ctx context.Context, k *keyspace) (func() error, error) {
	var pages []func() error
	for at, from := 0, k.prefix; at < len(k.past); at += pageSize {
		if at > 0 {
			from = k.past[at-1].key + "\x00"
		}
		request := &pb.RangeRequest{Key: []byte(from), RangeEnd: k.end(), Limit: pageSize, Revision: k.pastRevision}
		pages = append(pages, k.reader(ctx, request, k.past[at:]))
	}
	return func() (err error) {
		for _, page := range pages {
			err = cmp.Or(err, page())
		}
		return err
	}, nil
}

// requestLock sends the put and the read of the oldest key with which Mutex asks for a lock. It writes the same live key
// each time, because new keys would age the store during the measurement.
func requestLock(ctx context.Context, k *keyspace) (func() error, error) {
	own := []byte(k.current[len(k.current)-1].key)
	oldest := slices.MinFunc(k.current, func(a, b *record) int { return cmp.Compare(a.create, b.create) }).create
	owner := &pb.RangeRequest{Key: []byte(k.prefix), RangeEnd: k.end(), Limit: 1,
		SortTarget: pb.RangeRequest_CREATE, SortOrder: pb.RangeRequest_ASCEND}
	request := &pb.TxnRequest{
		Compare: []*pb.Compare{{Key: own, Target: pb.Compare_CREATE, Result: pb.Compare_GREATER,
			TargetUnion: &pb.Compare_CreateRevision{}}},
		Success: []*pb.RequestOp{putOp(&pb.PutRequest{Key: own}), rangeOp(owner)},
	}
	return func() error {
		response := &pb.TxnResponse{}
		if err := k.member.admin.call(ctx, "Txn", request, response); err != nil || len(response.Responses) != 2 {
			return cmp.Or(err, expect(false, "wrong response: the comparison failed"))
		}
		read := response.Responses[1].GetResponseRange()
		k.current[len(k.current)-1] = rewritten(k.current[len(k.current)-1], response.Header.GetRevision())
		return expect(int(read.GetCount()) == len(k.current) && len(read.Kvs) == 1 && read.Kvs[0].CreateRevision == oldest,
			"wrong response: the owner is %v, of %d keys", read.GetKvs(), read.GetCount())
	}, nil
}

// rewritten returns the record after a put of an empty value.
func rewritten(r *record, revision int64) *record {
	return &record{key: r.key, create: r.create, mod: revision, version: r.version + 1}
}

// watchFromPast updates a live key 20 times. Each request then opens a watch with prev_kv, and reads those events.
func watchFromPast(ctx context.Context, k *keyspace) (func() error, error) {
	for range watchedWrites {
		if err := k.advance(ctx); err != nil {
			return nil, err
		}
	}
	last := k.current[0]
	first := last.mod - watchedWrites + 1
	request := &pb.WatchRequest{RequestUnion: &pb.WatchRequest_CreateRequest{CreateRequest: &pb.WatchCreateRequest{
		Key: []byte(k.prefix), RangeEnd: k.end(), StartRevision: first, PrevKv: true}}}
	return func() error {
		ctx, cancel := context.WithTimeout(ctx, rangeTimeout)
		defer cancel()
		next, err := k.member.admin.open(ctx, "Watch", request)
		for revision := first; err == nil && revision <= last.mod; {
			response := &pb.WatchResponse{}
			err = cmp.Or(k.member.admin.receive(next, response),
				expect(!response.Canceled, "the watch was canceled: %s", response.CancelReason))
			for _, event := range response.Events {
				err = cmp.Or(err, expect(string(event.Kv.GetKey()) == last.key && event.Kv.ModRevision == revision &&
					event.PrevKv.GetVersion() == event.Kv.Version-1, "wrong event at revision %d: %v", revision, event))
				revision++
			}
		}
		return err
	}, nil
}

// sample repeats a request, and returns the CPU milliseconds of one, and whether the JIT compilers were quiet.
func (m *member) sample(send func() error, window time.Duration) (millis float64, warm bool, err error) {
	compiling, before, requests := m.compilerCPU(), m.cpu(), 0
	for began := time.Now(); requests < minSampleRequests || time.Since(began) < window; requests++ {
		if err := send(); err != nil {
			return 0, false, err
		}
	}
	used := m.cpu() - before
	// The difference is negative if an idle compiler thread has exited.
	return used.Seconds() * 1000 / float64(requests), (m.compilerCPU() - compiling).Abs() < used/compilerShare, nil
}

// cpuPerRequest returns the median of 3 samples, in milliseconds of the whole process.
func (m *member) cpuPerRequest(send func() error, a *agingOptions) (float64, error) {
	var samples []float64
	for discarded := 0; len(samples) < 3; {
		millis, warm, err := m.sample(send, a.window)
		switch {
		case err != nil:
			return 0, err
		case warm || discarded == maxDiscarded || a.warmUp == 0:
			samples = append(samples, millis)
		default:
			discarded++
		}
	}
	slices.Sort(samples)
	return samples[1], nil
}

// warmUp sends the probes to a prefix of their own, until the JIT compilers are quiet during a round of all probes.
func (k *keyspace) warmUp(ctx context.Context, probes []probe, limit time.Duration) (warm bool, err error) {
	young := &keyspace{member: k.member, workload: k.workload}
	young.prefix = fmt.Sprintf("/warm-up/%d/", k.next)
	if err := young.replaceLiveKeys(ctx); err != nil {
		return false, err
	}
	for began := time.Now(); !warm && time.Since(began) < limit; {
		if err := young.advance(ctx); err != nil {
			return false, err
		}
		compiling, before := k.member.compilerCPU(), k.member.cpu()
		for _, p := range probes {
			send, err := p.prepare(ctx, young)
			if err == nil {
				_, _, err = k.member.sample(send, min(limit/20, 500*time.Millisecond))
			}
			if err != nil {
				return false, fmt.Errorf("warm-up, %s: %w", p.name, err)
			}
		}
		warm = (k.member.compilerCPU() - compiling).Abs() < (k.member.cpu()-before)/compilerShare
	}
	remove := &pb.DeleteRangeRequest{Key: []byte(young.prefix), RangeEnd: young.end()}
	return warm, k.member.admin.call(ctx, "DeleteRange", remove, nil)
}
