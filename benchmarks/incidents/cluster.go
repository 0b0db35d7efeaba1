package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
)

const (
	clusterSize = 3
	maxRestarts = 5
)

type member struct {
	name, program string
	id            uint64
	host          host
	volume        volume
	process       *process
	// admin knows only this member, and is not measured.
	admin *clientv3.Client
}

func (m *member) clientURL() string { return "http://" + m.host.address + ":2379" }
func (m *member) peerURL() string   { return "http://" + m.host.address + ":2380" }

func clientURLs(members []*member) (urls []string) {
	for _, m := range members {
		urls = append(urls, m.clientURL())
	}
	return urls
}

// A cluster runs one store. Only the goroutine that measures the store changes it.
type cluster struct {
	store
	index   int
	opts    *options
	members []*member
	// leader and term are those of the last successful probe.
	leader *member
	term   uint64
	// exits counts the members that exited by themselves.
	exits int
}

func (c *cluster) path(name string) string {
	return filepath.Join(sandboxDirectory(), c.Name+"-"+name)
}

func (c *cluster) logFile(name string) string {
	return filepath.Join(cmp.Or(c.opts.logDir, sandboxDirectory()), c.Name+"-"+name+".log")
}

// others returns the other two members, beginning with the next one.
func (c *cluster) others(m *member) []*member {
	i := slices.Index(c.members, m)
	return slices.Concat(c.members[i+1:], c.members[:i])
}

func (c *cluster) start() (err error) {
	if err = os.MkdirAll(filepath.Dir(c.logFile("")), 0o755); err != nil {
		return err
	}
	reconnectQuickly := grpc.WithConnectParams(grpc.ConnectParams{
		Backoff:           backoff.Config{BaseDelay: 200 * time.Millisecond, Multiplier: 1, MaxDelay: time.Second},
		MinConnectTimeout: probeTimeout,
	})
	for i := range clusterSize {
		m := &member{name: fmt.Sprintf("m%d", i+1), program: c.Programs[i%len(c.Programs)]}
		if m.host, err = newHost(c.path(m.name), c.index, i); err != nil {
			return err
		}
		if m.volume, err = newVolume(c.path(m.name)); err != nil {
			return err
		}
		if m.admin, err = connect([]*member{m}, reconnectQuickly); err != nil {
			return err
		}
		c.members = append(c.members, m)
	}
	for _, m := range c.members {
		if err = c.startMember(m); err != nil {
			return err
		}
	}
	return c.heal()
}

func (c *cluster) startMember(m *member) (err error) {
	var peers []string
	for _, peer := range c.members {
		peers = append(peers, peer.name+"="+peer.peerURL())
	}
	m.process, err = startProcess(exec.Command("nsenter", "--net="+m.host.namespace, m.program,
		"--name="+m.name,
		"--data-dir="+m.volume.path("data"),
		"--listen-client-urls="+m.clientURL(),
		"--advertise-client-urls="+m.clientURL(),
		"--listen-peer-urls="+m.peerURL(),
		"--initial-advertise-peer-urls="+m.peerURL(),
		"--initial-cluster="+strings.Join(peers, ",")), c.logFile(m.name))
	return err
}

func (c *cluster) stop() {
	for _, m := range c.members {
		m.admin.Close()
		if m.process != nil {
			m.process.stop(syscall.SIGKILL)
		}
	}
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
		status, err := m.admin.Status(ctx, m.clientURL())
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
		if (sick == c.leader) != (wanted == leader) {
			target := sick
			if wanted == follower {
				target = c.others(sick)[0]
			}
			_, err := c.leader.admin.MoveLeader(ctx, target.id)
			return errors.Join(fmt.Errorf("%s does not become the leader", target.name), err)
		}
		if time.Since(healthySince) < c.opts.settle {
			return errors.New("the cluster does not stay healthy")
		}
		return nil
	})
	return sick, err
}
