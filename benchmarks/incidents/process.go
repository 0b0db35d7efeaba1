package main

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"syscall"
	"time"
)

const (
	stopTimeout  = 15 * time.Second
	probeTimeout = 3 * time.Second
	readyTimeout = 3 * time.Minute
)

// A process is a background program with a log file.
type process struct {
	*os.Process
	logFile string
	exited  chan struct{}
	// cpu is valid after the exit.
	cpu time.Duration
}

func startProcess(command *exec.Cmd, logFile string) (*process, error) {
	output, err := os.OpenFile(logFile, os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o644)
	if err != nil {
		return nil, err
	}
	defer output.Close()
	command.Stderr = output
	if command.Stdout == nil {
		command.Stdout = output
	}
	if err := command.Start(); err != nil {
		return nil, err
	}
	p := &process{Process: command.Process, logFile: logFile, exited: make(chan struct{})}
	go func() {
		_ = command.Wait()
		p.cpu = command.ProcessState.UserTime() + command.ProcessState.SystemTime()
		close(p.exited)
	}()
	return p, nil
}

func (p *process) hasExited() bool {
	select {
	case <-p.exited:
		return true
	default:
		return false
	}
}

// stop sends a signal and waits for the exit. It kills a process that takes too long.
func (p *process) stop(signal syscall.Signal) {
	_ = p.Signal(signal)
	timer := time.AfterFunc(stopTimeout, func() { _ = p.Kill() })
	defer timer.Stop()
	<-p.exited
}

// output returns the log, which includes that of earlier processes with the same file.
func (p *process) output() []byte {
	text, _ := os.ReadFile(p.logFile)
	return text
}

func (p *process) failure(problem string) error {
	text := bytes.TrimSpace(p.output())
	return fmt.Errorf("%s; its log ends with:\n%s", problem, text[max(0, len(text)-2000):])
}

// await repeats a probe until it succeeds, the process exits, or the timeout passes.
func (p *process) await(probe func(context.Context) error) error {
	return poll(readyTimeout, func(ctx context.Context) error {
		if p.hasExited() {
			return permanent{p.failure("the process exited")}
		}
		return probe(ctx)
	})
}

// A permanent error ends a poll.
type permanent struct{ error }

// poll repeats a probe until it succeeds, and otherwise returns its last error.
func poll(timeout time.Duration, probe func(context.Context) error) error {
	for end := time.Now().Add(timeout); ; time.Sleep(50 * time.Millisecond) {
		ctx, cancel := context.WithTimeout(context.Background(), probeTimeout)
		err := probe(ctx)
		cancel()
		if _, isPermanent := err.(permanent); err == nil || isPermanent || time.Now().After(end) {
			return err
		}
	}
}

// shell runs a script, which stops at its first failure.
func shell(script string, arguments ...string) error {
	output, err := exec.Command("sh", append([]string{"-ec", script, "sh"}, arguments...)...).CombinedOutput()
	if err != nil {
		return fmt.Errorf("%s (%w, arguments %q)", bytes.TrimSpace(output), err, arguments)
	}
	return nil
}
