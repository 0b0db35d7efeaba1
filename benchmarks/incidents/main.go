// Command incidents measures what clients see while one of three members has trouble. See benchmarks/README.md.
package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"log"
	"os"
	"sync"
	"time"
)

const (
	exitViolation  = 1
	exitIncomplete = 2
)

func main() {
	log.SetFlags(0)
	log.SetPrefix("incidents: ")
	opts, err := parseOptions(os.Args[1:])
	switch {
	case errors.Is(err, flag.ErrHelp):
	case err != nil:
		log.Print(err)
		os.Exit(exitIncomplete)
	case sandboxDirectory() == "":
		os.Exit(runInSandbox(opts.workDir))
	default:
		os.Exit(compare(opts))
	}
}

// compare returns the exit code. It may return in the middle of an incident, because the sandbox cleans up.
func compare(opts *options) int {
	results := newReport(opts)
	finished := make(chan error, 2)
	go func() { finished <- measureStores(opts, results) }()
	go func() {
		_, _ = io.Copy(io.Discard, os.Stdin)
		finished <- errors.New("interrupted")
	}()
	var err error
	select {
	case err = <-finished:
	case <-time.After(opts.timeLimit):
		err = fmt.Errorf("stopped at the --time-limit of %v", opts.timeLimit)
	}
	violations := results.print()
	if err != nil {
		log.Print(err)
	}
	switch {
	case violations > 0:
		return exitViolation
	case err != nil:
		return exitIncomplete
	}
	fmt.Println("No violation.")
	return 0
}

func measureStores(opts *options, results *report) error {
	failures := make([]error, len(opts.stores))
	var running sync.WaitGroup
	for i, s := range opts.stores {
		running.Go(func() {
			if err := measureStore(i, opts, results); err != nil {
				log.Printf("%s: %v", s.Name, err)
				failures[i] = fmt.Errorf("the results of %s are incomplete", s.Name)
			}
		})
		if !opts.parallel {
			running.Wait()
		}
	}
	running.Wait()
	return errors.Join(failures...)
}

func measureStore(index int, opts *options, results *report) error {
	c := &cluster{store: opts.stores[index], index: index, opts: opts}
	defer c.stop()
	log.Printf("%s: starting and warming up", c.Name)
	if err := c.start(); err != nil {
		return err
	}
	// These clients start slowly, so all runs share them.
	var shared []*client
	for _, library := range opts.clients {
		if start := externalDrivers[library]; start != nil {
			d, err := start(c)
			if err != nil {
				return fmt.Errorf("%s: %w", library, err)
			}
			defer d.close()
			shared = append(shared, &client{name: library, driver: d, retriesWrites: library == "etcd3"})
		}
	}
	if err := warmUp(c, shared); err != nil {
		return err
	}
	for round := 1; round <= opts.rounds; round++ {
		for _, in := range opts.incidents {
			result, err := runIncident(c, in, round, shared)
			if err != nil {
				return fmt.Errorf("round %d, %s: %w", round, in.name, err)
			}
			if err := results.add(result); err != nil {
				return err
			}
		}
	}
	return nil
}
