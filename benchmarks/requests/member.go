package main

import (
	"bytes"
	"context"
	"fmt"
	"io/fs"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"sync/atomic"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"golang.org/x/sys/unix"
)

const readyTimeout = 3 * time.Minute

// A member is a cluster of one process on loopback, with its clients and the data that they have loaded.
type member struct {
	program                             string
	address, peerURL, directory, cgroup string
	flags                               []string
	process                             *os.Process
	exited                              chan struct{}
	admin                               *client
	clients                             map[string][]*client
	datasets                            map[string]*dataset
	// These are the numbers of leases, users and roles that belong to no case.
	otherLeases, otherUsers, otherRoles int
}

// startMember starts a program in an empty directory. A limit of 0 MiB means none.
func startMember(ctx context.Context, opts *options, program string, limitMiB int, flags ...string) (*member, error) {
	m := &member{clients: map[string][]*client{}, datasets: map[string]*dataset{}}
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
	m.flags = append([]string{"--name=m", "--data-dir=" + m.directory + "/data",
		"--listen-client-urls=http://" + m.address, "--advertise-client-urls=http://" + m.address,
		"--listen-peer-urls=" + m.peerURL, "--initial-advertise-peer-urls=" + m.peerURL,
		"--initial-cluster=m=" + m.peerURL}, flags...)
	if limitMiB > 0 {
		if err := m.createCgroup(limitMiB); err != nil {
			return fmt.Errorf("a memory limit requires root and cgroups; --case=^default needs neither: %w", err)
		}
	}
	return m.launch(ctx, opts, program)
}

// launch starts a program on the member's directory and addresses, and waits until it serves.
func (m *member) launch(ctx context.Context, opts *options, program string) error {
	m.program = program
	words := append([]string{program}, m.flags...)
	if m.cgroup != "" {
		words = append([]string{"sh", "-c", `echo $$ >"$0/cgroup.procs" && exec "$@"`, m.cgroup}, words...)
	}
	logFile := filepath.Join(m.directory, "log")
	if opts.logDir != "" {
		if err := os.MkdirAll(opts.logDir, 0o755); err != nil {
			return err
		}
		logFile = filepath.Join(opts.logDir, filepath.Base(m.directory)+".log")
	}
	output, err := os.OpenFile(logFile, os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o644)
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
	exited := make(chan struct{})
	m.process, m.exited = command.Process, exited
	go func() {
		_ = command.Wait()
		close(exited)
	}()
	if err := m.awaitReady(ctx); err != nil {
		text, _ := os.ReadFile(logFile)
		return fmt.Errorf("%w; its log ends with:\n%s", err, text[max(0, len(text)-2000):])
	}
	return nil
}

// triedPorts counts the tried ports of BENCH_PORTS, so that members that start together get different ones.
var triedPorts atomic.Int64

func listenOnFreePort() (listener net.Listener, err error) {
	var first, last int64
	if ports := os.Getenv("BENCH_PORTS"); ports != "" {
		if _, err := fmt.Sscanf(ports, "%d-%d", &first, &last); err != nil || first < 1 || last < first {
			return nil, fmt.Errorf("BENCH_PORTS must be FIRST-LAST, not %q", ports)
		}
	}
	for range last - first + 1 {
		port := first + triedPorts.Add(1)%(last-first+1)
		if listener, err = net.Listen("tcp", fmt.Sprint("127.0.0.1:", port)); err == nil {
			break
		}
	}
	return listener, err
}

func freeAddresses() (addresses [2]string, err error) {
	for i := range addresses {
		listener, err := listenOnFreePort()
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
		if err == nil || ctx.Err() != nil || m.exitsWithin(20*time.Millisecond) {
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

// compilerCPU returns the CPU time of the live JIT compiler threads, which is 0 unless the member is a JVM.
func (m *member) compilerCPU() (total time.Duration) {
	threads, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*", m.process.Pid))
	for _, thread := range threads {
		if name, _ := os.ReadFile(thread + "/comm"); bytes.Contains(name, []byte(" CompilerThre")) {
			var used time.Duration
			statistics, _ := os.ReadFile(thread + "/schedstat")
			_, _ = fmt.Sscan(string(statistics), &used)
			total += used
		}
	}
	return total
}

// residentBytes returns the resident memory, which includes mapped files.
func (m *member) residentBytes() (int64, error) {
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/statm", m.process.Pid))
	if err != nil {
		return 0, err
	}
	var size, resident int64
	_, err = fmt.Sscan(string(text), &size, &resident)
	return resident * int64(os.Getpagesize()), err
}

// diskBytes returns the allocated size of the files in a subdirectory of the data directory.
func (m *member) diskBytes(subdirectory string) (total int64) {
	// The member may delete files during the walk.
	_ = filepath.WalkDir(filepath.Join(m.directory, "data", subdirectory), func(path string, _ fs.DirEntry, _ error) error {
		var status unix.Stat_t
		if unix.Lstat(path, &status) == nil {
			total += status.Blocks * 512
		}
		return nil
	})
	return total
}

// shutDown sends SIGTERM and waits for the exit. The data remains, so that launch can start the member again.
func (m *member) shutDown() error {
	m.admin.close()
	_ = m.process.Signal(unix.SIGTERM)
	if !m.exitsWithin(readyTimeout) {
		return fmt.Errorf("the member did not exit within %v of SIGTERM", readyTimeout)
	}
	return nil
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
