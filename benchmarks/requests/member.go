package main

import (
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"golang.org/x/sys/unix"
)

const readyTimeout = 3 * time.Minute

// A member is a cluster of one process on loopback, with its clients and the data that they have loaded.
type member struct {
	address, peerURL, directory, cgroup string
	process                             *os.Process
	exited                              chan struct{}
	admin                               *client
	clients                             map[string][]*client
	datasets                            map[string]*dataset
}

// startMember starts a program in an empty directory. A limit of 0 MiB means none.
func startMember(ctx context.Context, opts *options, program string, limitMiB int, flags ...string) (*member, error) {
	m := &member{exited: make(chan struct{}), clients: map[string][]*client{}, datasets: map[string]*dataset{}}
	if err := m.start(ctx, opts, program, limitMiB, flags); err != nil {
		m.stop()
		return nil, fmt.Errorf("cannot start %s: %w", program, err)
	}
	return m, nil
}

func (m *member) start(ctx context.Context, opts *options, program string, limitMiB int, flags []string) (err error) {
	if m.directory, err = os.MkdirTemp(opts.workDir, "bench-"+filepath.Base(program)+"-"); err != nil {
		return err
	}
	addresses, err := freeAddresses()
	if err != nil {
		return err
	}
	m.address, m.peerURL = addresses[0], "http://"+addresses[1]
	words := append([]string{program, "--name=m", "--data-dir=" + m.directory + "/data",
		"--listen-client-urls=http://" + m.address, "--advertise-client-urls=http://" + m.address,
		"--listen-peer-urls=" + m.peerURL, "--initial-advertise-peer-urls=" + m.peerURL,
		"--initial-cluster=m=" + m.peerURL}, flags...)
	if limitMiB > 0 {
		if err := m.createCgroup(limitMiB); err != nil {
			return fmt.Errorf("a memory limit requires root and cgroups; --case=^default needs neither: %w", err)
		}
		words = append([]string{"sh", "-c", `echo $$ >"$0/cgroup.procs" && exec "$@"`, m.cgroup}, words...)
	}
	logFile := filepath.Join(m.directory, "log")
	if opts.logDir != "" {
		if err := os.MkdirAll(opts.logDir, 0o755); err != nil {
			return err
		}
		logFile = filepath.Join(opts.logDir, filepath.Base(m.directory)+".log")
	}
	output, err := os.Create(logFile)
	if err != nil {
		return err
	}
	defer output.Close()
	command := exec.Command(words[0], words[1:]...)
	command.Stdout, command.Stderr = output, output
	command.SysProcAttr = &unix.SysProcAttr{Pdeathsig: unix.SIGKILL}
	if err := command.Start(); err != nil {
		return err
	}
	m.process = command.Process
	go func() {
		_ = command.Wait()
		close(m.exited)
	}()
	if err := m.awaitReady(ctx); err != nil {
		text, _ := os.ReadFile(logFile)
		return fmt.Errorf("%w; its log ends with:\n%s", err, text[max(0, len(text)-2000):])
	}
	return nil
}

func freeAddresses() (addresses [2]string, err error) {
	for i := range addresses {
		listener, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			return addresses, err
		}
		defer listener.Close()
		addresses[i] = listener.Addr().String()
	}
	return addresses, nil
}

func (m *member) createCgroup(limitMiB int) error {
	root, file := "/sys/fs/cgroup", "memory.max"
	if _, err := os.Stat(root + "/cgroup.controllers"); err != nil {
		root, file = root+"/memory", "memory.limit_in_bytes"
	}
	directory := filepath.Join(root, filepath.Base(m.directory))
	if err := os.Mkdir(directory, 0o755); err != nil {
		return err
	}
	m.cgroup = directory
	return os.WriteFile(filepath.Join(directory, file), []byte(strconv.Itoa(limitMiB<<20)), 0o644)
}

func (m *member) awaitReady(ctx context.Context) (err error) {
	ctx, cancel := context.WithTimeout(ctx, readyTimeout)
	defer cancel()
	for {
		// A new client avoids gRPC's pause between connection attempts.
		if m.admin, err = newClient("grpc", m.address); err != nil {
			return err
		}
		err = m.admin.call(ctx, "Range", &pb.RangeRequest{Key: []byte("ready")}, nil)
		if err == nil || ctx.Err() != nil || m.exitsWithin(50*time.Millisecond) {
			return err
		}
		m.admin.close()
	}
}

// connect returns clients that have one open connection each.
func (m *member) connect(ctx context.Context, transport string, count int) ([]*client, error) {
	for len(m.clients[transport]) < count {
		c, err := newClient(transport, m.address)
		if err != nil {
			return nil, err
		}
		m.clients[transport] = append(m.clients[transport], c)
		if err := c.call(ctx, "Range", &pb.RangeRequest{Key: []byte("ready"), Serializable: true}, nil); err != nil {
			return nil, err
		}
	}
	return m.clients[transport][:count], nil
}

func (m *member) exitsWithin(timeout time.Duration) bool {
	select {
	case <-m.exited:
		return true
	case <-time.After(timeout):
		return false
	}
}

// cpu returns the CPU time of all threads, or 0 after an exit.
func (m *member) cpu() time.Duration {
	// This is the clock ID that clock_getcpuclockid(3) returns on Linux.
	clock := int32(^m.process.Pid<<3 | 2)
	var now unix.Timespec
	_ = unix.ClockGettime(clock, &now)
	return time.Duration(now.Nano())
}

// awaitQuiet waits for an interval in which the member uses less than 5% of a core. It returns false at the timeout.
func (m *member) awaitQuiet(interval, timeout time.Duration) bool {
	for end := time.Now().Add(timeout); time.Now().Before(end); {
		before := m.cpu()
		time.Sleep(interval)
		if m.cpu()-before < interval/20 {
			return true
		}
	}
	return false
}

// stop kills the process and deletes its data. It does nothing for nil.
func (m *member) stop() {
	if m == nil {
		return
	}
	if m.process != nil {
		_ = m.process.Kill()
		<-m.exited
	}
	if m.admin != nil {
		m.admin.close()
	}
	for _, clients := range m.clients {
		for _, c := range clients {
			c.close()
		}
	}
	_ = os.RemoveAll(m.directory)
	// The kernel removes a process from its cgroup some time after the exit.
	for try := 0; m.cgroup != "" && os.Remove(m.cgroup) != nil && try < 100; try++ {
		time.Sleep(50 * time.Millisecond)
	}
}
