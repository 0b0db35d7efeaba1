package main

import (
	"bytes"
	"context"
	"fmt"
	"net"
	"net/http"
	"os/exec"
	"slices"
	"syscall"
	"time"
)

const (
	shutdownDelayFlag = "--shutdown-delay"
	shutdownDelay     = 5 * time.Second
	rollingDowntime   = time.Second
)

// enableShutdownDelay gives the flag to each program that has it, and returns true if all do. It must be called before
// the cluster starts.
func (c *cluster) enableShutdownDelay() bool {
	for _, program := range c.Programs {
		// Quoin's plain --help lists only the common flags.
		help, _ := exec.Command(program, "--help", "all").CombinedOutput()
		if bytes.Contains(help, []byte(shutdownDelayFlag)) {
			c.delayedPrograms = append(c.delayedPrograms, program)
		}
	}
	return len(c.delayedPrograms) == len(c.Programs)
}

// restartAll restarts each member in turn, and ends the incident after the last one.
func (f *fault) restartAll() error {
	f.stopped, f.affectsAll = true, true
	for _, m := range slices.Insert(f.cluster.others(f.sick), 0, f.sick) {
		m.process.stop(syscall.SIGTERM)
		time.Sleep(rollingDowntime)
		if err := f.cluster.startMember(m); err != nil {
			return err
		}
		if err := m.process.await(func(ctx context.Context) error { return f.checkInService(ctx, m) }); err != nil {
			return fmt.Errorf("%s does not return: %w", m.name, err)
		}
	}
	f.end = time.Now()
	return nil
}

// checkInService succeeds if the member is ready, and the load balancers know it.
func (t *trial) checkInService(ctx context.Context, m *member) error {
	status, err := t.cluster.getReadiness(ctx, &net.Dialer{}, m.clientURL())
	switch {
	case err != nil:
		return err
	case status != http.StatusOK:
		return fmt.Errorf("/readyz has the status %d", status)
	case m == t.sick && t.balancer.down.Load():
		return fmt.Errorf("the balancer avoids %s", m.name)
	case t.haproxy != nil:
		return t.haproxy.checkInService(ctx, m)
	}
	return nil
}
