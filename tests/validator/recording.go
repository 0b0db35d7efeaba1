package main

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"go.etcd.io/etcd/tests/v3/framework/e2e"
	"go.etcd.io/etcd/tests/v3/robustness/client"
	"go.etcd.io/etcd/tests/v3/robustness/identity"
	"go.etcd.io/etcd/tests/v3/robustness/traffic"
	"go.uber.org/zap"
	"golang.org/x/time/rate"
)

const (
	// lastKey is the key of the last write of a history.
	lastKey = "last"
	// The range from firstKey to endKey contains the keys of all profiles.
	firstKey, endKey = "/", "~"

	keyCount       = 10
	attemptTimeout = 10 * time.Second
	retryInterval  = 100 * time.Millisecond
)

var profiles = map[string]traffic.Traffic{
	"EtcdPutDeleteLease":     traffic.EtcdPutDeleteLease,
	"Kubernetes":             traffic.Kubernetes,
	"EtcdPut":                traffic.EtcdPut,
	"KubernetesCreateDelete": traffic.KubernetesCreateDelete,
}

// The search for a linearization is exponential in the number of concurrent requests, and a write that failed is
// concurrent with many later ones. With etcd's 16 clients and its timeout of 200 ms, the search takes minutes
// if the members are slow, as new JVMs on a busy machine are.
const (
	memberClients, clusterClients = 3, 1
	requestTimeout                = 2 * time.Second
)

var (
	keyValueProfile = traffic.KeyValue{MemberClientCount: memberClients, ClusterClientCount: clusterClients}
	watchProfile    = traffic.Watch{
		MemberClientCount:   memberClients,
		ClusterClientCount:  clusterClients,
		RevisionOffsetRange: traffic.WatchDefault.RevisionOffsetRange,
	}
)

func init() {
	traffic.RequestTimeout = requestTimeout
}

// recording is the traffic of one history. Only the main goroutine calls its methods.
type recording struct {
	lg        *zap.Logger
	kind      traffic.Traffic
	clients   *client.ClientSet
	endpoints []string
	// shared is the state that all traffic loops have in common.
	shared traffic.RunTrafficLoopParam
	// Closing finish ends the current traffic loops after their request. Canceling ctx also ends that request.
	finish  chan struct{}
	ctx     context.Context
	cancel  context.CancelFunc
	loops   sync.WaitGroup
	watches map[string]*memberWatch
	// hashMismatch is the result of etcd's comparison of the members' hashes. It is set by stop.
	hashMismatch error
}

func startRecording(lg *zap.Logger, kind traffic.Traffic, endpoints []string) (*recording, error) {
	ids := identity.NewIDProvider()
	r := &recording{
		lg:      lg,
		kind:    kind,
		clients: client.NewSet(ids, time.Now()),
		shared: traffic.RunTrafficLoopParam{
			QPSLimiter:     rate.NewLimiter(rate.Limit(*requestRate), *requestRate),
			IDs:            ids,
			LeaseIDStorage: identity.NewLeaseIDStorage(),
			NonUniqueRequestConcurrencyLimiter: traffic.NewConcurrencyLimiter(
				traffic.KeyValueMedium.MaxNonUniqueRequestConcurrency),
			KeyStore: traffic.NewKeyStore(keyCount, "key"),
			Storage:  traffic.NewKubernetesStorage(),
		},
		watches: map[string]*memberWatch{},
	}
	r.ctx, r.cancel = context.WithCancel(context.Background())
	// This function retries without a limit. The torture test has checked that the members serve, and bounds the wait.
	if err := traffic.CheckEmptyDatabaseAtStart(r.ctx, lg, endpoints, r.clients); err != nil {
		return nil, err
	}
	return r, r.connect(endpoints)
}

// reconnect replaces the traffic loops. The watches of the remaining members continue, so they span the fault.
func (r *recording) reconnect(endpoints []string) error {
	close(r.finish)
	for endpoint, watch := range r.watches {
		if !slices.Contains(endpoints, endpoint) {
			watch.abandon()
			delete(r.watches, endpoint)
		}
	}
	return r.connect(endpoints)
}

// connect starts the key-value, watch and compaction clients, and one watch per member.
func (r *recording) connect(endpoints []string) error {
	r.endpoints = endpoints
	r.finish = make(chan struct{})
	for _, endpoint := range endpoints {
		if r.watches[endpoint] == nil {
			r.watches[endpoint] = watchMember(r.lg, r.clients, endpoint)
		}
	}
	keys := r.shared
	keys.Finish = r.finish
	err := traffic.SimulateKeyValueTraffic(r.ctx, &r.loops, &keyValueProfile, endpoints, r.clients, r.kind, keys)
	if err != nil {
		return err
	}
	err = traffic.SimulateWatchTraffic(r.ctx, &r.loops, &watchProfile, endpoints, r.clients, r.kind,
		traffic.RunWatchLoopParam{
			Config:     watchProfile,
			QPSLimiter: keys.QPSLimiter,
			KeyStore:   keys.KeyStore,
			Storage:    keys.Storage,
			Finish:     r.finish,
			Logger:     r.lg,
		})
	if err != nil {
		return err
	}
	return traffic.SimulateCompactionTraffic(r.ctx, &r.loops, &traffic.CompactionDefault, endpoints, r.clients,
		restartedCompaction{r.kind},
		traffic.RunCompactLoopParam{Period: traffic.CompactionDefault.Period, Finish: r.finish})
}

// stop ends the traffic with a successful write, as the validator requires, and waits until every member's watch has
// delivered that write.
func (r *recording) stop() error {
	close(r.finish)
	// Some requests have no timeout, and would wait forever for a member that was removed.
	grace := time.AfterFunc(requestTimeout, r.cancel)
	r.loops.Wait()
	grace.Stop()
	r.cancel()

	deadline := time.Now().Add(*timeout)
	revision, err := r.writeAndCompare()
	for err != nil && time.Now().Before(deadline) {
		r.lg.Info("Repeating the last requests", zap.Error(err))
		time.Sleep(retryInterval)
		revision, err = r.writeAndCompare()
	}
	if err != nil {
		return fmt.Errorf("the last requests fail: %w", err)
	}
	for endpoint, watch := range r.watches {
		if err := watch.await(revision); err != nil {
			return fmt.Errorf("the watch on %s does not deliver revision %d: %w", endpoint, revision, err)
		}
	}
	return nil
}

// writeAndCompare writes lastKey, reads all keys from each member at the current and at the previous revision, and
// compares the members' hashes. It returns the revision of the write.
func (r *recording) writeAndCompare() (int64, error) {
	ctx, cancel := context.WithTimeout(context.Background(), attemptTimeout)
	defer cancel()
	writer, err := r.clients.NewClient(r.endpoints)
	if err != nil {
		return 0, err
	}
	defer writer.Close()
	put, err := writer.Put(ctx, lastKey, strconv.Itoa(r.shared.IDs.NewRequestID()))
	if err != nil {
		return 0, err
	}
	cluster := &e2e.EtcdProcessCluster{}
	for _, endpoint := range r.endpoints {
		if err := r.readAll(ctx, endpoint, 0, put.Header.Revision-1); err != nil {
			return 0, err
		}
		cluster.Procs = append(cluster.Procs, process{endpoint: endpoint})
	}
	// The other errors of this check mean that a request failed, or that a delayed one was applied in the meantime.
	err = client.CheckEndOfTestHashKV(ctx, cluster)
	if err != nil && strings.HasPrefix(err.Error(), "hash mismatch") {
		r.hashMismatch, err = err, nil
	}
	return put.Header.Revision, err
}

func (r *recording) readAll(ctx context.Context, endpoint string, revisions ...int64) error {
	reader, err := r.clients.NewClient([]string{endpoint})
	if err != nil {
		return err
	}
	defer reader.Close()
	for _, revision := range revisions {
		if _, err := reader.Range(ctx, firstKey, endKey, revision, 0, false); err != nil {
			return err
		}
	}
	return nil
}

// process presents a member to etcd's hash check, which asks only for its endpoint.
type process struct {
	e2e.EtcdProcess
	endpoint string
}

func (p process) EndpointsGRPC() []string {
	return []string{p.endpoint}
}

// restartedCompaction works around a panic in etcd's compaction loop. That loop draws a revision between its last
// compaction and the revision in a member's status, and the range is empty if that member has gone back.
type restartedCompaction struct {
	traffic.Traffic
}

func (t restartedCompaction) RunCompactLoop(
	ctx context.Context, c *client.RecordingClient, p traffic.RunCompactLoopParam,
) {
	defer func() {
		if cause := recover(); cause == "invalid argument to Int63n" {
			t.RunCompactLoop(ctx, c, p)
		} else if cause != nil {
			panic(cause)
		}
	}()
	t.Traffic.RunCompactLoop(ctx, c, p)
}
