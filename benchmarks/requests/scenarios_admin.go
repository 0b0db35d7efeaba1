package main

import (
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"slices"
	"strconv"

	"go.etcd.io/etcd/api/v3/authpb"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"golang.org/x/crypto/bcrypt"
	"google.golang.org/protobuf/proto"
)

const password = "crowd"

var adminScenarios = []scenario{
	{"status", status},
	{"hash", hash},
	{"snapshot", snapshot},
	{"defragment", defragment},
	{"membership", membership},
	{"users-and-roles", usersAndRoles},
	{"login", login},
}

func status(c *crowd) {
	ask(c, "Status", same(&pb.StatusRequest{}), func(_ int, r *pb.StatusResponse) bool { return r.Leader != 0 })
	ask(c, "Alarm", same(&pb.AlarmRequest{}), func(_ int, r *pb.AlarmResponse) bool { return len(r.Alarms) == 0 })
	ask(c, "AuthStatus", same(&pb.AuthStatusRequest{}), func(_ int, r *pb.AuthStatusResponse) bool { return !r.Enabled })
	ask(c, "MemberList", same(&pb.MemberListRequest{Linearizable: true}),
		func(_ int, r *pb.MemberListResponse) bool { return len(r.Members) == 1 })
}

func hash(c *crowd) {
	c.dataset(100, 480)
	first := &pb.HashKVResponse{}
	c.admin("HashKV", &pb.HashKVRequest{}, first)
	ask(c, "HashKV", same(&pb.HashKVRequest{}), func(_ int, r *pb.HashKVResponse) bool { return r.Hash == first.Hash })
	c.send("Hash", same(&pb.HashRequest{}))
}

func snapshot(c *crowd) {
	c.dataset(100, 480)
	c.download("Snapshot", &pb.SnapshotRequest{}, func(own *client, messages [][]byte) error {
		var file []byte
		for _, message := range messages {
			response := &pb.SnapshotResponse{}
			if err := own.decode(message, response); err != nil {
				return err
			}
			file = append(file, response.Blob...)
		}
		sum := sha256.Sum256(file[:max(0, len(file)-sha256.Size)])
		return expect(bytes.HasSuffix(file, sum[:]), "the snapshot has a wrong SHA-256")
	})
}

func defragment(c *crowd) { c.send("Defragment", same(&pb.DefragmentRequest{})) }

// membership sends requests that leave the cluster unchanged.
func membership(c *crowd) {
	own := &pb.StatusResponse{}
	c.admin("Status", &pb.StatusRequest{}, own)
	urls, unknown := []string{c.member.peerURL}, own.Leader+1
	c.send("MoveLeader", same(&pb.MoveLeaderRequest{TargetID: own.Leader}))
	c.send("Downgrade", same(&pb.DowngradeRequest{Version: "3.0"}), "invalid downgrade target version")
	c.send("MemberPromote", same(&pb.MemberPromoteRequest{ID: unknown}), "member not found")
	// etcd drops concurrent changes without a response, so only one client sends them.
	c.all, c.size = c.all[:1], 1
	c.send("MemberRemove", same(&pb.MemberRemoveRequest{ID: unknown}), "member not found")
	c.send("MemberUpdate", same(&pb.MemberUpdateRequest{ID: unknown, PeerURLs: urls}), "member not found")
	c.send("MemberAdd", same(&pb.MemberAddRequest{PeerURLs: urls, IsLearner: true}), "Peer URLs already exists")
}

func (c *crowd) hashedPassword(cost int) string {
	hashed, err := bcrypt.GenerateFromPassword([]byte(password), cost)
	c.fail(err)
	return base64.StdEncoding.EncodeToString(hashed)
}

func usersAndRoles(c *crowd) {
	name := strconv.Itoa
	hashed := c.hashedPassword(bcrypt.MinCost)
	c.send("UserAdd", func(i int) proto.Message {
		return &pb.AuthUserAddRequest{Name: name(i), Options: &authpb.UserAddOptions{NoPassword: true}}
	})
	c.send("UserChangePassword", func(i int) proto.Message {
		return &pb.AuthUserChangePasswordRequest{Name: name(i), HashedPassword: hashed}
	})
	c.send("RoleAdd", func(i int) proto.Message { return &pb.AuthRoleAddRequest{Name: name(i)} })
	c.send("RoleGrantPermission", func(i int) proto.Message {
		return &pb.AuthRoleGrantPermissionRequest{Name: name(i), Perm: &authpb.Permission{Key: c.key(i)}}
	})
	c.send("UserGrantRole", func(i int) proto.Message { return &pb.AuthUserGrantRoleRequest{User: name(i), Role: name(i)} })
	ask(c, "UserGet", func(i int) proto.Message { return &pb.AuthUserGetRequest{Name: name(i)} },
		func(i int, r *pb.AuthUserGetResponse) bool { return slices.Equal(r.Roles, []string{name(i)}) })
	ask(c, "RoleGet", func(i int) proto.Message { return &pb.AuthRoleGetRequest{Role: name(i)} },
		func(_ int, r *pb.AuthRoleGetResponse) bool { return len(r.Perm) == 1 })
	askSame(c, "UserList", &pb.AuthUserListRequest{},
		func(r *pb.AuthUserListResponse) bool { return len(r.Users) == c.size+c.member.otherUsers })
	askSame(c, "RoleList", &pb.AuthRoleListRequest{},
		func(r *pb.AuthRoleListResponse) bool { return len(r.Roles) == c.size+c.member.otherRoles })
	c.send("UserRevokeRole", func(i int) proto.Message { return &pb.AuthUserRevokeRoleRequest{Name: name(i), Role: name(i)} })
	c.send("RoleRevokePermission", func(i int) proto.Message {
		return &pb.AuthRoleRevokePermissionRequest{Role: name(i), Key: c.key(i)}
	})
	c.send("UserDelete", func(i int) proto.Message { return &pb.AuthUserDeleteRequest{Name: name(i)} })
	c.send("RoleDelete", func(i int) proto.Message { return &pb.AuthRoleDeleteRequest{Role: name(i)} })
}

// enableAuth adds the user root, whose password has a bcrypt cost.
func (c *crowd) enableAuth(cost int) {
	hashed := c.hashedPassword(cost)
	c.admin("UserAdd", &pb.AuthUserAddRequest{Name: "root", Password: password}, nil)
	c.admin("UserChangePassword", &pb.AuthUserChangePasswordRequest{Name: "root", HashedPassword: hashed}, nil)
	c.admin("UserGrantRole", &pb.AuthUserGrantRoleRequest{User: "root", Role: "root"}, nil)
	c.admin("AuthEnable", &pb.AuthEnableRequest{}, nil)
}

// login lets each client log in and put a key. Crowds get cheaper hashes, because 1,000 default ones take a minute.
func login(c *crowd) {
	c.enableAuth(c.bySize(bcrypt.DefaultCost, 8, bcrypt.MinCost))
	ask(c, "Authenticate", same(&pb.AuthenticateRequest{Name: "root", Password: password}),
		func(i int, r *pb.AuthenticateResponse) bool {
			c.all[i].token = r.Token
			return r.Token != ""
		})
	c.send("Put", func(i int) proto.Message { return &pb.PutRequest{Key: c.key(i)} })
	c.send("AuthEnable", same(&pb.AuthEnableRequest{}))
	// The first request invalidates the tokens of the others.
	c.send("AuthDisable", same(&pb.AuthDisableRequest{}), "invalid auth token")
	for _, own := range c.all {
		own.token = ""
	}
	c.admin("UserDelete", &pb.AuthUserDeleteRequest{Name: "root"}, nil)
}
