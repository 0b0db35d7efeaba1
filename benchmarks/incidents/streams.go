package main

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc"
	"google.golang.org/protobuf/types/known/emptypb"
	"google.golang.org/protobuf/types/known/wrapperspb"
)

const (
	streamClients = 16
	streamLease   = 1
	// A snapshot copies the whole store, so only one stream in snapshotShare asks for one.
	snapshotShare = 49
)

// streamMethods has every streaming RPC of etcd. Snapshot is first.
var streamMethods = []struct {
	name          string
	bidirectional bool
	request       any
}{
	{"/etcdserverpb.Maintenance/Snapshot", false, &pb.SnapshotRequest{}},
	{"/etcdserverpb.Watch/Watch", true, &pb.WatchRequest{RequestUnion: &pb.WatchRequest_CreateRequest{
		CreateRequest: &pb.WatchCreateRequest{Key: []byte(readKey)},
	}}},
	{"/etcdserverpb.Lease/LeaseKeepAlive", true, &pb.LeaseKeepAliveRequest{ID: streamLease}},
	{"/etcdserverpb.KV/RangeStream", false, &pb.RangeRequest{Key: []byte(readKey)}},
	// BytesValue is encoded like LeaderRequest, which only etcd's server module declares.
	{"/v3electionpb.Election/Observe", false, wrapperspb.Bytes([]byte("/election"))},
}

type streamResult struct {
	Store       string         `json:"store"`
	Auth        string         `json:"auth"`
	Method      string         `json:"method"`
	Streams     int            `json:"streams"`
	Failed      int            `json:"failed"`
	Silent      int            `json:"silent"`
	LongestWait int64          `json:"longestWaitMs"`
	MachineCPU  int            `json:"machineCpuPercent"`
	Errors      map[string]int `json:"errors,omitempty"`
	Baseline    bool           `json:"baseline"`
}

// A streamCheck runs the command streams, and reports its results.
type streamCheck struct {
	opts    *options
	mutex   sync.Mutex // guards results and its elements
	results []*streamResult
}

func (s *streamCheck) measure() (err error) {
	for _, each := range s.opts.stores {
		if failure := s.measureStore(each); failure != nil {
			err = errors.Join(err, fmt.Errorf("%s: %w", each.Name, failure))
		}
	}
	return errors.Join(err,
		saveJSON(s.opts.jsonFile, map[string]any{"stores": s.opts.stores, "cores": runtime.NumCPU(), "runs": s.results}))
}

func (s *streamCheck) measureStore(each store) error {
	c := newCluster(each, each.Name, s.opts.auth, s.opts)
	defer c.stop()
	if err := c.start(); err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	grant := &pb.LeaseGrantRequest{ID: streamLease, TTL: int64(s.opts.timeLimit.Seconds())}
	err := errors.Join(
		errorOf(clientv3.RetryLeaseClient(c.leader.admin).LeaseGrant(ctx, grant)),
		errorOf(c.leader.admin.Put(ctx, "/election/1", "", clientv3.WithLease(streamLease))))
	if err != nil {
		return err
	}
	root := administrator
	if c.user().name != "" {
		root = identity{"unnamed", "root", password}
	}
	// The first client takes the snapshots.
	var clients []*clientv3.Client
	for user := root; len(clients) <= streamClients; user = c.user() {
		etcd, err := clientv3.New(c.clientConfig(user, clientURLs(c.members)...))
		if err != nil {
			return err
		}
		defer etcd.Close()
		clients = append(clients, etcd)
	}
	for _, m := range c.members {
		go every(ctx, 10*time.Millisecond, func() { _, _ = m.admin.Put(ctx, "/busy", "") })
	}
	s.openStreams(c, clients[0], clients[1:])
	return nil
}

// openStreams ends a client's work at its first silent stream, because each one takes the whole timeout.
func (s *streamCheck) openStreams(c *cluster, root *clientv3.Client, clients []*clientv3.Client) {
	var results []*streamResult
	for _, method := range streamMethods {
		results = append(results, &streamResult{
			Store: c.Name, Auth: c.auth, Method: method.name, Errors: map[string]int{}, Baseline: len(c.quoinPrograms) == 0,
		})
	}
	s.mutex.Lock()
	s.results = append(s.results, results...)
	s.mutex.Unlock()
	meter := startCPUMeter()
	var opened atomic.Int64
	var running sync.WaitGroup
	for _, own := range clients {
		running.Go(func() {
			for n := int(opened.Add(1)); n <= s.opts.streams; n = int(opened.Add(1)) {
				etcd, method := own, 1+n%(len(streamMethods)-1)
				if n%snapshotShare == 0 {
					etcd, method = root, 0
				}
				start := time.Now()
				err := awaitFirstResponse(etcd, method)
				if silent := s.count(results[method], time.Since(start), err); silent {
					return
				}
			}
		})
	}
	running.Wait()
	s.mutex.Lock()
	defer s.mutex.Unlock()
	for _, r := range results {
		r.MachineCPU = meter.percent()
	}
}

func (s *streamCheck) count(r *streamResult, wait time.Duration, err error) (silent bool) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	r.Streams++
	r.LongestWait = max(r.LongestWait, wait.Milliseconds())
	if silent = wait >= catchUpTimeout; silent {
		r.Silent++
	} else if err != nil {
		r.Failed++
		r.Errors[err.Error()]++
	}
	return silent
}

// awaitFirstResponse uses the client's connection, which logs in on one member, and opens the stream on the next one.
func awaitFirstResponse(etcd *clientv3.Client, index int) error {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	// The member must not see a deadline, because watches and renewals have none.
	defer time.AfterFunc(catchUpTimeout, cancel).Stop()
	method := streamMethods[index]
	description := &grpc.StreamDesc{ServerStreams: true, ClientStreams: method.bidirectional}
	stream, err := etcd.ActiveConnection().NewStream(ctx, description, method.name)
	if err != nil {
		return err
	}
	// RecvMsg returns the cause of a failed send.
	_ = stream.SendMsg(method.request)
	if _, isWatch := method.request.(*pb.WatchRequest); !isWatch {
		return stream.RecvMsg(&emptypb.Empty{})
	}
	var response pb.WatchResponse
	if err := stream.RecvMsg(&response); err != nil || !response.Canceled {
		return err
	}
	return errors.New(response.CancelReason)
}

func (s *streamCheck) print() (violations int) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	fmt.Println("| Store | Auth | Method | Streams | Failed | Silent | Longest wait in ms | Machine's CPU utilization |")
	fmt.Println("|---|---|---|---:|---:|---:|---:|---:|")
	for _, r := range s.results {
		fmt.Printf("| %s | %s | %s | %d | %d | %d | %d | %d%% |\n",
			r.Store, r.Auth, r.Method, r.Streams, r.Failed, r.Silent, r.LongestWait, r.MachineCPU)
	}
	fmt.Println()
	for _, r := range s.results {
		for text, count := range r.Errors {
			fmt.Printf("%s, %s: %d times: %s\n", r.Store, r.Method, count, text)
		}
		if r.Failed+r.Silent > 0 && !r.Baseline {
			fmt.Printf("VIOLATION: %s, %s: %d streams got no first response\n", r.Store, r.Method, r.Failed+r.Silent)
			violations++
		}
	}
	return violations
}
