package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"time"
)

const (
	cgroupRoot = "/sys/fs/cgroup"
	// starvedQuota is 0.1 cores, in microseconds of the kernel's default period of 100 ms.
	starvedQuota = "10000"
	// The load is up to 500 puts/s.
	starvingWriters   = 10
	starvingInterval  = 20 * time.Millisecond
	starvingValueSize = 256
)

// starve limits the member's CPU while the leader receives a load. The sandbox removes the cgroup at its exit.
func (f *fault) starve() error {
	parent, quotaFile, unlimited := filepath.Join(cgroupRoot, "cpu"), "cpu.cfs_quota_us", "-1"
	if _, err := os.Stat(filepath.Join(cgroupRoot, "cgroup.controllers")); err == nil {
		parent, quotaFile, unlimited = cgroupRoot, "cpu.max", "max"
	}
	group := filepath.Join(parent, filepath.Base(sandboxDirectory())+"-"+f.cluster.label)
	err := shell(`mkdir "$1"; echo "$3" >"$1/$2"; echo "$4" >"$1/cgroup.procs"`,
		group, quotaFile, starvedQuota, strconv.Itoa(f.sick.process.Pid))
	if err != nil {
		return fmt.Errorf("requires the cgroup controller cpu: %w", err)
	}
	ctx, cancel := context.WithDeadline(context.Background(), f.end)
	defer cancel()
	etcd, value := f.cluster.leader.admin, strings.Repeat("x", starvingValueSize)
	var writers sync.WaitGroup
	for range starvingWriters {
		writers.Go(func() {
			every(ctx, starvingInterval, func() { _, _ = etcd.Put(ctx, "/load", value) })
		})
	}
	writers.Wait()
	if stat, _ := os.ReadFile(filepath.Join(group, "cpu.stat")); strings.Contains(string(stat), "nr_throttled 0\n") {
		f.warning = "the member never reached its CPU limit"
	}
	return os.WriteFile(filepath.Join(group, quotaFile), []byte(unlimited), 0o644)
}
