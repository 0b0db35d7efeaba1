package main

import (
	"cmp"
	"fmt"
	"math"
	"os"
	"slices"

	"go.etcd.io/etcd/api/v3/authpb"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	election "go.etcd.io/etcd/server/v3/etcdserver/api/v3election/v3electionpb"
	"golang.org/x/crypto/bcrypt"
	"google.golang.org/protobuf/proto"
)

// The large store has these contents beside its pods.
const (
	smallKeys   = 100_000
	deletedKeys = 100_000
	otherLeases = 10_000
	otherUsers  = 200
	// The role of the first user has this many permissions.
	permissions = 500
)

const (
	shortValueBytes = 100
	// maxTxnOps is etcd's default limit.
	maxTxnOps = 128
	// A JSON client needs much longer to decode a list than a member to send it.
	listedPods = 1000
	podsName   = "pods"
)

// timedCases returns the cases in the order in which they must run: a compaction ends the reads of past revisions.
func timedCases() (cases []timedCase) {
	for _, store := range []string{"small", "large"} {
		scenarios := smallScenarios
		if store == "large" {
			scenarios = largeScenarios
		}
		for _, s := range scenarios {
			cases = append(cases, timedCase{s, store, "grpc"})
			if s.name != "list-stream" && s.name != "login-storm" {
				cases = append(cases, timedCase{s, store, "json"})
			}
		}
		for _, s := range toolScenarios(store) {
			cases = append(cases, timedCase{s, store, "tools"})
		}
	}
	return cases
}

var smallScenarios = []timedScenario{
	{"get", 50, func(c *crowd) { get(c, shortValueBytes) }},
	{"list", 20, func(c *crowd) { listCommonShapes(c, c.dataset(20, shortValueBytes), math.MaxInt) }},
	{"list-stream", 50, func(c *crowd) { rangeStream(c, c.dataset(20, shortValueBytes)) }},
	{"status", 50, status},
	{"hash", 10, hash},
	{"snapshot", 5, snapshot},
	{"defragment", 1, defragment},
	{"put", 20, func(c *crowd) { putAndDelete(c, shortValueBytes) }},
	{"txn", 20, guardedUpdates},
	{"watch", 20, func(c *crowd) { watch(c, 10, shortValueBytes, false) }},
	{"watch-history", 2, func(c *crowd) { watch(c, 10, shortValueBytes, true) }},
	{"leases", 20, leases},
	{"lock", 20, contendForLock},
	{"election", 20, elect},
	{"membership", 20, membership},
	{"users-and-roles", 10, usersAndRoles},
	{"login", 3, login},
	{"login-storm", 500, concurrently(loginStorm)},
	{"compact", 1, compact},
}

var largeScenarios = []timedScenario{
	{"get", 1, func(c *crowd) { get(c, c.largeValue()) }},
	{"list-pods", 1, func(c *crowd) { listCommonShapes(c, c.member.datasets[podsName], listedPods) }},
	{"list-keys", 1, func(c *crowd) { listCommonShapes(c, c.smallKeys(), smallKeys/5) }},
	{"list-stream", 1, func(c *crowd) { rangeStream(c, c.member.datasets[podsName]) }},
	{"list-among-deletions", 1, listAmongDeletions},
	{"status", 50, status},
	{"hash", 1, hash},
	{"watch-history", 1, watchHistory},
	{"txn", 3, longTxns},
	{"put", 1, func(c *crowd) { putAndDelete(c, c.largeValue()) }},
	{"delete-prefix", 1, func(c *crowd) { deletePrefixes(c, 1, 100) }},
	{"watch", 1, func(c *crowd) { watch(c, 2, c.largeValue(), false) }},
	{"watch-fan-out", 200, concurrently(func(c *crowd) { watch(c, 10, 1000, false) })},
	{"leases", 5, leases},
	{"lease-with-keys", 1, leaseWithKeys},
	{"lock", 100, concurrently(contendForLock)},
	{"election", 5, electAmongCandidates},
	{"membership", 20, membership},
	{"users-and-roles", 2, usersAndRoles},
	{"permissions", 20, usePermissions},
	{"login", 1, login},
	{"compact", 1, deleteAndCompact},
	{"snapshot", 1, snapshot},
	{"defragment", 1, defragment},
}

func concurrently(run func(*crowd)) func(*crowd) {
	return func(c *crowd) {
		c.sequential = false
		run(c)
	}
}

func (c *crowd) smallKeys() *dataset { return c.dataset(smallKeys, shortValueBytes) }

// helpers returns a crowd that shares the admin's connection, and is not measured.
func (c *crowd) helpers(size int) *crowd {
	return &crowd{ctx: c.ctx, member: c.member, size: size, all: slices.Repeat([]*client{c.member.admin}, size)}
}

func otherName(i int) string { return fmt.Sprint("other-", i) }

func prepareStore(c *crowd, opts *options, store string) error {
	if store == "small" {
		return nil
	}
	pods, podBytes, err := readPods(os.Getenv("BENCH_OBJECTS"))
	if err != nil {
		return err
	}
	c.loadOnce(podsName, func() (*dataset, error) { return load(c.ctx, c.member.admin, opts.megabytes*1e6/podBytes, pods) })
	c.smallKeys()
	holders, grants, users := c.helpers(100), c.helpers(permissions), c.helpers(otherUsers)
	for range otherLeases / holders.size {
		holders.grantLeases(longTTL)
	}
	users.send("RoleAdd", func(i int) proto.Message { return &pb.AuthRoleAddRequest{Name: otherName(i)} })
	grants.send("RoleGrantPermission", func(i int) proto.Message {
		return &pb.AuthRoleGrantPermissionRequest{Name: otherName(0),
			Perm: &authpb.Permission{PermType: authpb.Permission_READWRITE, Key: numberedKey(2 * i), RangeEnd: numberedKey(2*i + 1)}}
	})
	users.send("UserAdd", func(i int) proto.Message {
		return &pb.AuthUserAddRequest{Name: otherName(i), Options: &authpb.UserAddOptions{NoPassword: i > 0}, Password: password}
	})
	users.send("UserGrantRole", func(i int) proto.Message {
		return &pb.AuthUserGrantRoleRequest{User: otherName(i), Role: otherName(i)}
	})
	c.member.otherLeases, c.member.otherUsers, c.member.otherRoles = otherLeases, otherUsers, otherUsers
	return cmp.Or(c.err, holders.err, grants.err, users.err)
}

// listCommonShapes adds the shapes with which queues, locks and elections find their first key.
func listCommonShapes(c *crowd, d *dataset, keys int) {
	firstKeys := []shape{{limit: 1}, {target: 2, limit: 1}, {target: 2, order: 1, limit: 1, filter: 2}}
	for _, s := range slices.Concat(commonShapes, firstKeys) {
		c.with(s.String()).list(s, d, keys)
	}
}

func listAmongDeletions(c *crowd) {
	d := c.loadOnce("deletions", func() (*dataset, error) {
		_, middle, err := deleteAmongSurvivors(c.ctx, c.member, deletedKeys)
		c.member.awaitQuiet(minMeasuredTime, rangeTimeout)
		return middle, err
	})
	c.with("current").list(shape{}, d, math.MaxInt)
	c.with("past").list(shape{past: 1}, d, math.MaxInt)
}

// watchHistory resumes watches before the first of all small keys was written. Most later events are of other keys.
func watchHistory(c *crowd) {
	small, pods := c.smallKeys(), c.member.datasets[podsName]
	resume := func(variant string, d *dataset, keys int) {
		q := shape{}.query(d, keys)
		request := &pb.WatchRequest{RequestUnion: &pb.WatchRequest_CreateRequest{CreateRequest: &pb.WatchCreateRequest{
			Key: q.Key, RangeEnd: q.RangeEnd, StartRevision: d.firstRevision, PrevKv: true}}}
		var events int64
		for _, r := range q.records {
			events += r.version
		}
		c.with(variant).burst("Watch", func(_ int, own *client) error {
			next, err := own.open(c.ctx, "Watch", request)
			for err == nil && events > 0 {
				encoded, failure := next()
				batch := decodeEvents(own, encoded)
				events, err = events-int64(len(batch.kvs)), cmp.Or(failure, batch.err)
			}
			return cmp.Or(err, expect(events == 0, "%d events too many", -events))
		})
	}
	resume("one key", small, 1)
	resume("small keys", small, smallKeys/10)
	resume("pods", pods, listedPods/2)
}

func longTxns(c *crowd) {
	d := c.smallKeys()
	puts, gets := &pb.TxnRequest{}, &pb.TxnRequest{}
	for i := range maxTxnOps {
		r := d.current[i*(smallKeys/maxTxnOps)]
		puts.Success = append(puts.Success, putOp(&pb.PutRequest{Key: c.key(i), Value: randomValue(i, 1000)}))
		gets.Compare = append(gets.Compare, &pb.Compare{Key: []byte(r.key), Target: pb.Compare_MOD,
			TargetUnion: &pb.Compare_ModRevision{ModRevision: r.mod}})
		gets.Success = append(gets.Success, rangeOp(&pb.RangeRequest{Key: []byte(r.key)}))
	}
	q := shape{}.query(d, smallKeys/10)
	unchanged := &pb.TxnRequest{Success: puts.Success[:1], Compare: []*pb.Compare{{Key: q.Key, RangeEnd: q.RangeEnd,
		Target: pb.Compare_MOD, Result: pb.Compare_LESS, TargetUnion: &pb.Compare_ModRevision{ModRevision: math.MaxInt64}}}}
	send := func(variant string, txn *pb.TxnRequest) {
		askSame(c.with(variant), "Txn", txn,
			func(r *pb.TxnResponse) bool { return r.Succeeded && len(r.Responses) == len(txn.Success) })
	}
	send("puts", puts)
	send("guarded gets", gets)
	send("guarded by a range", unchanged)
}

// attachKeys writes empty keys with a new lease. The keys begin with the crowd's first key and a slash.
func (c *crowd) attachKeys(keys int) (lease int64) {
	granted := &pb.LeaseGrantResponse{}
	c.admin("LeaseGrant", &pb.LeaseGrantRequest{TTL: longTTL}, granted)
	for first := 0; first < keys; first += maxTxnOps {
		txn := &pb.TxnRequest{}
		for i := first; i < min(first+maxTxnOps, keys); i++ {
			txn.Success = append(txn.Success, putOp(&pb.PutRequest{Key: fmt.Appendf(c.key(0), "/%06d", i), Lease: granted.ID}))
		}
		c.admin("Txn", txn, nil)
	}
	return granted.ID
}

func leaseWithKeys(c *crowd) {
	const keys = 5000
	ids := []int64{c.attachKeys(keys)}
	askSame(c, "LeaseTimeToLive", &pb.LeaseTimeToLiveRequest{ID: ids[0], Keys: true},
		func(r *pb.LeaseTimeToLiveResponse) bool { return len(r.Keys) == keys })
	c.renewLeases(ids)
	c.revokeLeases(ids)
}

// electAmongCandidates lets a leader work while 1,000 later candidates have their keys in the election.
func electAmongCandidates(c *crowd) {
	own, won := c.attachKeys(0), &election.CampaignResponse{}
	campaign := &election.CampaignRequest{Name: c.key(0), Lease: own, Value: c.key(0)}
	c.admin("Campaign", campaign, won)
	others := c.attachKeys(1000)
	c.send("Campaign", same(campaign))
	c.send("Proclaim", same(&election.ProclaimRequest{Leader: won.Leader, Value: c.key(0)}))
	askForLeader(c)
	c.send("Resign", same(&election.ResignRequest{Leader: won.Leader}))
	for _, lease := range []int64{own, others} {
		c.admin("LeaseRevoke", &pb.LeaseRevokeRequest{ID: lease}, nil)
	}
}

// loginStorm logs in all clients at once as 10 users. The users are new, so no member remembers their passwords.
func loginStorm(c *crowd) {
	const users = 10
	name := func(i int) string { return fmt.Sprint("storm-", i%users) }
	for i := range users {
		c.admin("UserAdd", &pb.AuthUserAddRequest{Name: name(i), Password: password, Options: &authpb.UserAddOptions{}}, nil)
	}
	c.enableAuth(bcrypt.MinCost)
	ask(c, "Authenticate", func(i int) proto.Message { return &pb.AuthenticateRequest{Name: name(i), Password: password} },
		func(_ int, r *pb.AuthenticateResponse) bool { return r.Token != "" })
	root := &pb.AuthenticateResponse{}
	c.admin("Authenticate", &pb.AuthenticateRequest{Name: "root", Password: password}, root)
	c.member.admin.token = root.Token
	c.admin("AuthDisable", &pb.AuthDisableRequest{}, nil)
	c.member.admin.token = ""
	c.admin("UserDelete", &pb.AuthUserDeleteRequest{Name: "root"}, nil)
	for i := range users {
		c.admin("UserDelete", &pb.AuthUserDeleteRequest{Name: name(i)}, nil)
	}
}

// usePermissions sends requests as the user whose role has many permissions.
func usePermissions(c *crowd) {
	askSame(c, "RoleGet", &pb.AuthRoleGetRequest{Role: otherName(0)},
		func(r *pb.AuthRoleGetResponse) bool { return len(r.Perm) == permissions })
	c.enableAuth(bcrypt.MinCost)
	logIn := func(own *client, user string) {
		r := &pb.AuthenticateResponse{}
		c.admin("Authenticate", &pb.AuthenticateRequest{Name: user, Password: password}, r)
		own.token = r.Token
	}
	logIn(c.all[0], otherName(0))
	key := func(i int) []byte { return numberedKey(2 * (i * permissions / c.size)) }
	c.send("Put", func(i int) proto.Message { return &pb.PutRequest{Key: key(i)} })
	ask(c, "Range", func(i int) proto.Message { return &pb.RangeRequest{Key: key(i)} },
		func(_ int, r *pb.RangeResponse) bool { return r.Count == 1 })
	logIn(c.member.admin, "root")
	c.admin("AuthDisable", &pb.AuthDisableRequest{}, nil)
	c.all[0].token, c.member.admin.token = "", ""
	c.admin("UserDelete", &pb.AuthUserDeleteRequest{Name: "root"}, nil)
}

func deleteAndCompact(c *crowd) {
	const keys = 10_000
	_, err := c.load(string(c.key(0)), keys, shortValueBytes)
	c.fail(err)
	askSame(c, "DeleteRange", &pb.DeleteRangeRequest{Key: c.key(0), RangeEnd: c.key(1)},
		func(r *pb.DeleteRangeResponse) bool { return r.Deleted == keys })
	compact(c)
}
