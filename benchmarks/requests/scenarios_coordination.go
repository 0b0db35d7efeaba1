package main

import (
	"bytes"
	"cmp"
	"fmt"
	"math"
	"sync"
	"sync/atomic"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	election "go.etcd.io/etcd/server/v3/etcdserver/api/v3election/v3electionpb"
	lock "go.etcd.io/etcd/server/v3/etcdserver/api/v3lock/v3lockpb"
	"google.golang.org/protobuf/proto"
)

const longTTL = 3600

var coordinationScenarios = []scenario{
	{"watch", func(c *crowd) { watch(c, 10, 1000, false) }},
	{"watch-large", func(c *crowd) { watch(c, 2, c.largeValue(), false) }},
	{"watch-history", func(c *crowd) { watch(c, c.bySize(200, 100, 10), 10_000, true) }},
	{"leases", leases},
	{"lock", contendForLock},
	{"election", elect},
}

// watch lets every client receive the same events, which are written before or after the watches begin.
func watch(c *crowd, events, size int, fromHistory bool) {
	create := &pb.WatchCreateRequest{Key: c.key(0), RangeEnd: c.key(events), PrevKv: true}
	writer := &crowd{ctx: c.ctx, member: c.member}
	write := func() {
		for i := range events {
			put := &pb.PutResponse{}
			writer.admin("Put", &pb.PutRequest{Key: c.key(i), Value: randomValue(i, size)}, put)
			create.StartRevision = cmp.Or(create.StartRevision, put.Header.GetRevision())
		}
	}
	streams := make([]stream, c.size)
	open := func(i int, own *client) (err error) {
		request := &pb.WatchRequest{RequestUnion: &pb.WatchRequest_CreateRequest{CreateRequest: create}}
		if streams[i], err = own.open(c.ctx, "Watch", request); err != nil {
			return err
		}
		encoded, err := streams[i]()
		return cmp.Or(err, decodeEvents(own, encoded).err)
	}
	var writing sync.WaitGroup
	// The clients must read during the writes, or they would count as stalled.
	startWriting := sync.OnceFunc(func() { writing.Go(write) })
	if fromHistory {
		write()
	} else {
		c.with("create").burst("Watch", open)
	}
	var decoded memo[eventBatch]
	c.with("events").burst("Watch", func(i int, own *client) error {
		if !fromHistory {
			startWriting()
		} else if err := open(i, own); err != nil {
			return err
		}
		var kvs []*mvccpb.KeyValue
		for len(kvs) < events {
			encoded, err := streams[i]()
			batch := decoded.get(func() eventBatch { return decodeEvents(own, encoded) }, encoded)
			if err = cmp.Or(err, batch.err); err != nil {
				return err
			}
			kvs = append(kvs, batch.kvs...)
		}
		return expect(hasValues(kvs, events, 0, size), "wrong events")
	})
	writing.Wait()
	c.err = cmp.Or(writer.err, c.err)
}

type eventBatch struct {
	kvs []*mvccpb.KeyValue
	err error
}

func decodeEvents(own *client, encoded []byte) (batch eventBatch) {
	response := &pb.WatchResponse{}
	if batch.err = own.decode(encoded, response); response.Canceled {
		batch.err = fmt.Errorf("the watch was canceled: %s", response.CancelReason)
	}
	for _, event := range response.Events {
		batch.kvs = append(batch.kvs, event.Kv)
	}
	return batch
}

// grantLeases gives each client a lease.
func (c *crowd) grantLeases(ttl int64) []int64 {
	ids := make([]int64, c.size)
	ask(c, "LeaseGrant", same(&pb.LeaseGrantRequest{TTL: ttl}), func(i int, r *pb.LeaseGrantResponse) bool {
		ids[i] = r.ID
		return r.TTL == ttl
	})
	return ids
}

func (c *crowd) renewLeases(ids []int64) {
	c.burst("LeaseKeepAlive", func(i int, own *client) error {
		r := &pb.LeaseKeepAliveResponse{}
		if err := own.call(c.ctx, "LeaseKeepAlive", &pb.LeaseKeepAliveRequest{ID: ids[i]}, r); err != nil {
			return err
		}
		return expect(r.TTL > 0, "the lease expired")
	})
}

func (c *crowd) revokeLeases(ids []int64) {
	c.send("LeaseRevoke", func(i int) proto.Message { return &pb.LeaseRevokeRequest{ID: ids[i]} })
}

func leases(c *crowd) {
	ids := c.grantLeases(longTTL)
	defer c.revokeLeases(ids)
	c.send("Put", func(i int) proto.Message { return &pb.PutRequest{Key: c.key(i), Lease: ids[i]} })
	ask(c, "LeaseTimeToLive",
		func(i int) proto.Message { return &pb.LeaseTimeToLiveRequest{ID: ids[i], Keys: true} },
		func(i int, r *pb.LeaseTimeToLiveResponse) bool {
			return len(r.Keys) == 1 && bytes.Equal(r.Keys[0], c.key(i))
		})
	askSame(c, "LeaseLeases", &pb.LeaseLeasesRequest{},
		func(r *pb.LeaseLeasesResponse) bool { return len(r.Leases) == c.size+c.member.otherLeases })
	c.renewLeases(ids)
}

func contendForLock(c *crowd) {
	ids := c.grantLeases(longTTL)
	defer c.revokeLeases(ids)
	var lastRevision atomic.Int64
	c.burst("Lock and Unlock", func(i int, own *client) error {
		held := &lock.LockResponse{}
		if err := own.call(c.ctx, "Lock", &lock.LockRequest{Name: c.key(0), Lease: ids[i]}, held); err != nil {
			return err
		}
		// The previous holder's Unlock has raised the revision.
		revision := held.Header.GetRevision()
		return cmp.Or(expect(lastRevision.Swap(revision) < revision, "two clients held the lock"),
			own.call(c.ctx, "Unlock", &lock.UnlockRequest{Key: held.Key}, nil))
	})
}

// elect lets each client win its own election. All clients then ask for the leader of the first one.
func elect(c *crowd) {
	ids := c.grantLeases(longTTL)
	defer c.revokeLeases(ids)
	leaders := make([]*election.LeaderKey, c.size)
	ask(c, "Campaign",
		func(i int) proto.Message { return &election.CampaignRequest{Name: c.key(i), Lease: ids[i]} },
		func(i int, r *election.CampaignResponse) bool {
			leaders[i] = r.Leader
			return r.Leader.GetLease() == ids[i]
		})
	c.send("Proclaim", func(i int) proto.Message { return &election.ProclaimRequest{Leader: leaders[i], Value: c.key(i)} })
	askForLeader(c)
	c.send("Resign", func(i int) proto.Message { return &election.ResignRequest{Leader: leaders[i]} })
}

// askForLeader expects that the first key is both the name of an election and its leader's value.
func askForLeader(c *crowd) {
	for _, method := range []string{"Leader", "Observe"} {
		ask(c, method, same(&election.LeaderRequest{Name: c.key(0)}),
			func(_ int, r *election.LeaderResponse) bool { return bytes.Equal(r.Kv.GetValue(), c.key(0)) })
	}
}

// leasesBesideLists renews 50 leases over gRPC, as often as etcd's client does, while the crowd lists for two TTLs.
func leasesBesideLists(c *crowd) {
	const ttl, holderCount = 5 * time.Second, 50
	d := c.dataset(1000, 680)
	holders := &crowd{ctx: c.ctx, size: holderCount}
	holders.all, holders.err = c.member.connect(c.ctx, "grpc", holderCount)
	ids := holders.grantLeases(int64(ttl.Seconds()))
	listed := make(chan struct{})
	go func() {
		defer close(listed)
		shapes := []shape{{order: 1}, {target: 3}, {}, {inTxn: 1}}
		for i, began := 0, time.Now(); time.Since(began) < 2*ttl && c.err == nil; i++ {
			c.list(shapes[i%len(shapes)], d, math.MaxInt)
		}
	}()
	for listing := true; listing; {
		select {
		case <-listed:
			listing = false
		case <-time.After(ttl / 3):
		}
		holders.renewLeases(ids)
	}
	if holders.err != nil {
		c.err = violation{holders.err}
	}
}
