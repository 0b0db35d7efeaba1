package main

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
)

const (
	clusterSize = 3
	maxRestarts = 5
)

type member struct {
	name, program, scheme string
	id                    uint64
	host                  host
	volume                volume
	process               *process
	// admin knows only this member, and is not measured.
	admin *clientv3.Client
}

func (m *member) clientURL() string { return m.scheme + m.host.address + ":2379" }
func (m *member) peerURL() string   { return m.scheme + m.host.address + ":2380" }

func clientURLs(members []*member) (urls []string) {
	for _, m := range members {
		urls = append(urls, m.clientURL())
	}
	return urls
}

// A cluster runs one store. Only the goroutine that measures the store changes it.
type cluster struct {
	store
	// label begins the names of the cluster's files.
	label   string
	auth    string
	index   int
	opts    *options
	members []*member
	// database holds the log. It is nil with Raft.
	database *database
	// delayedPrograms get a shutdown delay.
	delayedPrograms []string
	// leader and term are those of the last successful probe.
	leader *member
	term   uint64
	// exits counts the members that exited by themselves.
	exits int
	// processes are killed when the cluster stops.
	processes []*process
	// certificates has the TLS configuration of each client identity. It is empty without TLS.
	certificates map[string]*tls.Config
}

var clusterCount atomic.Int32

func newCluster(s store, label, auth string, opts *options) *cluster {
	// etcd has no external users.
	if auth == authExternal && len(s.quoinPrograms) < len(s.Programs) {
		auth = authSimple
	}
	return &cluster{store: s, label: label, auth: auth, index: int(clusterCount.Add(1)) - 1, opts: opts}
}

func (c *cluster) path(name string) string {
	return filepath.Join(sandboxDirectory(), c.label+"-"+name)
}

func (c *cluster) logFile(name string) string {
	return filepath.Join(cmp.Or(c.opts.logDir, sandboxDirectory()), c.label+"-"+name+".log")
}

// others returns the other two members, beginning with the next one.
func (c *cluster) others(m *member) []*member {
	i := slices.Index(c.members, m)
	return slices.Concat(c.members[i+1:], c.members[:i])
}

func (c *cluster) start() (err error) {
	scheme := "http://"
	if c.opts.tls {
		scheme = "https://"
	}
	for i := range clusterSize {
		m := &member{name: fmt.Sprintf("m%d", i+1), program: c.Programs[i%len(c.Programs)], scheme: scheme}
		if m.host, err = newHost(c.path(m.name), c.index, i); err != nil {
			return err
		}
		if m.volume, err = newVolume(c.path(m.name)); err != nil {
			return err
		}
		c.members = append(c.members, m)
	}
	if err = errors.Join(c.issueCertificates(), c.startDirectory()); err != nil {
		return err
	}
	for _, m := range c.members {
		config := c.clientConfig(administrator, m.clientURL())
		config.DialOptions = reconnectWithin(200 * time.Millisecond)
		if m.admin, err = clientv3.New(config); err != nil {
			return err
		}
		if err = c.startMember(m); err != nil {
			return err
		}
	}
	if err = c.heal(); err != nil {
		return err
	}
	return c.enableUsers()
}

// spawn starts a process that ends with the cluster.
func (c *cluster) spawn(name string, command *exec.Cmd) (*process, error) {
	if err := os.MkdirAll(filepath.Dir(c.logFile(name)), 0o755); err != nil {
		return nil, err
	}
	p, err := startProcess(command, c.logFile(name))
	if err == nil {
		c.processes = append(c.processes, p)
	}
	return p, err
}

func (c *cluster) startMember(m *member) (err error) {
	var peers []string
	for _, peer := range c.members {
		peers = append(peers, peer.name+"="+peer.peerURL())
	}
	command := exec.Command("nsenter", "--net="+m.host.namespace, m.program,
		"--name="+m.name,
		"--data-dir="+m.volume.path("data"),
		"--listen-client-urls="+m.clientURL(),
		"--advertise-client-urls="+m.clientURL(),
		"--listen-peer-urls="+m.peerURL(),
		"--initial-advertise-peer-urls="+m.peerURL(),
		"--initial-cluster="+strings.Join(peers, ","))
	command.Args = append(command.Args, c.securityFlags()...)
	if c.opts.haproxy != "" {
		command.Args = append(command.Args, "--listen-metrics-urls=http://"+m.host.address+":"+metricsPort)
	}
	if slices.Contains(c.delayedPrograms, m.program) {
		command.Args = append(command.Args, shutdownDelayFlag+"="+shutdownDelay.String())
	}
	if c.database != nil {
		command.Args = append(command.Args, c.database.flags...)
	}
	m.process, err = c.spawn(m.name, command)
	return err
}

// stop returns the CPU time of the cluster's processes.
func (c *cluster) stop() (cpu time.Duration) {
	for _, p := range c.processes {
		p.stop(syscall.SIGKILL)
		cpu += p.cpu
	}
	for _, m := range c.members {
		if m.admin != nil {
			m.admin.Close()
		}
		m.volume.remove()
	}
	return cpu
}

// restartExited does the job of a service manager.
func (c *cluster) restartExited() error {
	for _, m := range c.members {
		if m.process.hasExited() {
			if c.exits++; c.exits > maxRestarts {
				return permanent{m.process.failure(m.name + " keeps exiting")}
			}
			if err := c.startMember(m); err != nil {
				return permanent{err}
			}
		}
	}
	return nil
}

// heal waits until all members accept writes and agree on the leader.
func (c *cluster) heal() error { return poll(readyTimeout, c.probe) }

func (c *cluster) probe(ctx context.Context) error {
	if err := c.restartExited(); err != nil {
		return err
	}
	var leaderID, term uint64
	for i, m := range c.members {
		if _, err := m.admin.Put(ctx, readKey, m.name); err != nil {
			if strings.Contains(err.Error(), "database space exceeded") {
				_, _ = m.admin.AlarmDisarm(ctx, &clientv3.AlarmMember{})
			}
			return fmt.Errorf("%s accepts no write: %w", m.name, err)
		}
		status, err := pb.NewMaintenanceClient(m.admin.ActiveConnection()).Status(ctx, &pb.StatusRequest{})
		if err != nil {
			return fmt.Errorf("%s reports no status: %w", m.name, err)
		}
		if i > 0 && (status.Leader != leaderID || status.RaftTerm != term) {
			return errors.New("the members disagree on the leader")
		}
		m.id, leaderID, term = status.Header.MemberId, status.Leader, status.RaftTerm
	}
	i := slices.IndexFunc(c.members, func(m *member) bool { return m.id == leaderID })
	if i < 0 {
		return errors.New("the cluster has no leader")
	}
	c.leader, c.term = c.members[i], term
	return nil
}

// assignRole succeeds if the member had the role at the last probe. Otherwise it moves the leadership.
func (c *cluster) assignRole(ctx context.Context, m *member, wanted role) error {
	if (m == c.leader) == (wanted == leader) {
		return nil
	}
	if wanted == follower {
		m = c.others(m)[0]
	}
	_, err := c.leader.admin.MoveLeader(ctx, m.id)
	return errors.Join(fmt.Errorf("%s does not become the leader", m.name), err)
}

// chooseSick returns a member with the given role, after the cluster has been healthy in one term for the settle time.
// In a mixed cluster, the round selects the member, and leadership moves to suit it.
func (c *cluster) chooseSick(wanted role, round int) (*member, error) {
	var sick *member
	healthySince := time.Now()
	err := poll(readyTimeout+c.opts.settle, func(ctx context.Context) error {
		term := c.term
		if err := c.probe(ctx); err != nil || c.term != term {
			healthySince = time.Now()
			if err != nil {
				return err
			}
		}
		switch {
		case len(c.Programs) > 1:
			sick = c.members[(round-1)%clusterSize]
		case wanted == leader:
			sick = c.leader
		default:
			sick = c.others(c.leader)[round%2]
		}
		if err := c.assignRole(ctx, sick, wanted); err != nil {
			return err
		}
		if time.Since(healthySince) < c.opts.settle {
			return errors.New("the cluster does not stay healthy")
		}
		return nil
	})
	return sick, err
}
