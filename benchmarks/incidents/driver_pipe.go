package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
)

// A pipeDriver controls a program in the directory drivers. The program reads lines "ID write KEY" and "ID read KEY",
// runs the requests concurrently, and prints "ID ok" or "ID ERROR" for each. Its write is that of goDriver.
type pipeDriver struct {
	process *process
	input   io.Writer
	lastID  atomic.Int64
	pending sync.Map // from the ID to a channel for the response
}

func jetcdCommand(class string) *exec.Cmd {
	return exec.Command(os.ExpandEnv("$JAVA_HOME/bin/java"),
		"-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData", "-Xmx256m",
		"-cp", driverFile("target/classes")+":"+driverFile("target/lib/*"), class)
}

func startJetcd(c *cluster) (driver, error) {
	return startPipeDriver(c, "jetcd", jetcdCommand("JetcdDriver"))
}

func startEtcd3(c *cluster) (driver, error) {
	return startPipeDriver(c, "etcd3", exec.Command("node", driverFile("etcd3-driver.js")))
}

func startPipeDriver(c *cluster, name string, command *exec.Cmd) (driver, error) {
	command.Args = append(command.Args, clientURLs(c.members)...)
	command.Env = c.driverEnvironment()
	input, err := command.StdinPipe()
	if err != nil {
		return nil, err
	}
	output, err := command.StdoutPipe()
	if err != nil {
		return nil, err
	}
	d := &pipeDriver{input: input}
	if d.process, err = startProcess(command, c.logFile(name)); err != nil {
		return nil, err
	}
	go d.receive(output)
	err = d.process.await(func(ctx context.Context) error { return errors.Join(d.write(ctx, name), d.read(ctx)) })
	if err != nil {
		d.close()
		return nil, err
	}
	return d, nil
}

func (d *pipeDriver) receive(output io.Reader) {
	lines := bufio.NewScanner(output)
	for lines.Scan() {
		id, text, _ := strings.Cut(lines.Text(), " ")
		if response, found := d.pending.LoadAndDelete(id); found {
			response.(chan string) <- text
		}
	}
}

func (d *pipeDriver) call(ctx context.Context, verb, key string) error {
	id, response := strconv.FormatInt(d.lastID.Add(1), 10), make(chan string, 1)
	d.pending.Store(id, response)
	defer d.pending.Delete(id)
	if _, err := fmt.Fprintln(d.input, id, verb, key); err != nil {
		return fmt.Errorf("the driver has exited: %w", err)
	}
	select {
	case text := <-response:
		if text != "ok" {
			return errors.New(text)
		}
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (d *pipeDriver) write(ctx context.Context, name string) error {
	return d.call(ctx, "write", d.key(name))
}

func (d *pipeDriver) read(ctx context.Context) error { return d.call(ctx, "read", readKey) }
func (d *pipeDriver) key(name string) string         { return writePrefix + name }
func (d *pipeDriver) close()                         { d.process.stop(syscall.SIGKILL) }
