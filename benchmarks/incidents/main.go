// Command incidents measures what clients see while one of three members has trouble. See benchmarks/README.md.
package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"log"
	"os"
	"time"
)

const (
	exitViolation  = 1
	exitIncomplete = 2
)

// A benchmark is one command of this program.
type benchmark interface {
	measure() error
	// print prints the results so far, and returns the number of violations. It may run concurrently with measure.
	print() int
}

var benchmarks = map[string]func(*options) benchmark{
	"incidents":    func(opts *options) benchmark { return &report{opts: opts} },
	"applications": func(opts *options) benchmark { return &trials{opts: opts} },
	"streams":      func(opts *options) benchmark { return &streamCheck{opts: opts} },
}

func main() {
	log.SetFlags(0)
	if len(os.Args) < 2 || benchmarks[os.Args[1]] == nil {
		log.Print("run this program with benchmarks/bench incidents, applications or streams")
		os.Exit(exitIncomplete)
	}
	log.SetPrefix(os.Args[1] + ": ")
	opts, err := parseOptions(os.Args[1], os.Args[2:])
	if err == nil && sandboxDirectory() == "" {
		err = prepare(opts)
	}
	switch {
	case errors.Is(err, flag.ErrHelp):
	case err != nil:
		log.Print(err)
		os.Exit(exitIncomplete)
	case sandboxDirectory() == "":
		os.Exit(runInSandbox(opts.workDir))
	default:
		os.Exit(compare(opts, benchmarks[os.Args[1]](opts)))
	}
}

// compare returns the exit code. It may return in the middle of an incident, because the sandbox cleans up.
func compare(opts *options, results benchmark) int {
	finished := make(chan error, 2)
	go func() { finished <- results.measure() }()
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
