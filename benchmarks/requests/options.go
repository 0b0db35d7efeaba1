package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"regexp"
	"time"
)

type options struct {
	quoin, etcd, workDir, logDir, store       string
	jsonFile                                  string
	filter, skip                              *regexp.Regexp
	seed                                      uint64
	strength, sample, megabytes, keys, rounds int
	deadline, stopAfter                       time.Duration
	list                                      bool
	aging                                     agingOptions
}

func parseOptions(command string, arguments []string) (*options, error) {
	o := &options{store: "pods", megabytes: 400, rounds: 1}
	flags := flag.NewFlagSet(command, flag.ContinueOnError)
	flags.SetOutput(io.Discard)
	flags.StringVar(&o.quoin, "quoin", os.Getenv("BENCH_QUOIN"), "the `program` under test")
	filter := flags.String("case", "", "run only the cases whose names match this `regexp`")
	skip := flags.String("skip", "^$", "omit the cases whose names match this `regexp`")
	flags.BoolVar(&o.list, "list", false, "print the names of the cases, and exit")
	flags.StringVar(&o.workDir, "work-dir", os.TempDir(), "`directory` for the temporary data directories")
	flags.StringVar(&o.logDir, "logs", "", "`directory` in which to keep the logs of the members")
	if command != "aging" {
		flags.StringVar(&o.etcd, "etcd", "etcd", "the `program` to compare with, etcd 3.7 or later")
	}
	if command == "crowds" || command == "ranges" {
		flags.Uint64Var(&o.seed, "seed", 1, "seed for the choice of cases")
		flags.IntVar(&o.strength, "strength", 0,
			"cover all combinations of this `number` of range options, up to 7 (default 2; 3 for ranges up to 1,000 MB)")
	}
	switch command {
	case "aging":
		o.aging.declare(flags)
	case "crowds":
		flags.IntVar(&o.sample, "sample", 0, "run only this `number` of random cases")
		flags.DurationVar(&o.deadline, "deadline", time.Minute, "deadline for all requests of a case")
		flags.DurationVar(&o.stopAfter, "stop-after", 0, "begin no further case after this time")
	case "methods":
		flags.StringVar(&o.jsonFile, "json", "", "`file` in which to save the rows")
		flags.IntVar(&o.megabytes, "megabytes", 50, "total size of the pods in the large store")
		flags.IntVar(&o.rounds, "rounds", 3, "least `number` of measurements of each case, whose median counts")
	case "ranges":
		flags.StringVar(&o.store, "store", o.store, "`contents` of the store: pods, deletions or similar")
		flags.IntVar(&o.keys, "keys", 0, "`number` of deleted keys (default 200000) or of similar values (default 5000)")
		flags.IntVar(&o.megabytes, "megabytes", o.megabytes, "total size of the current pods")
		flags.IntVar(&o.rounds, "rounds", o.rounds, "measurements of each shape, whose median counts")
	}
	err := flags.Parse(arguments)
	if errors.Is(err, flag.ErrHelp) {
		fmt.Printf("Usage: bench %s [OPTION...]\n", command)
		flags.SetOutput(os.Stdout)
		flags.PrintDefaults()
	}
	switch {
	case err != nil:
		return nil, err
	case flags.NArg() > 0:
		return nil, fmt.Errorf("unexpected argument %q; see --help", flags.Arg(0))
	case o.strength < 0 || o.strength > len(levels):
		return nil, fmt.Errorf("--strength must be from 1 to %d", len(levels))
	case o.megabytes < 1 || o.rounds < 1:
		return nil, errors.New("--megabytes and --rounds must be at least 1")
	case o.store != "pods" && o.store != "deletions" && o.store != "similar":
		return nil, fmt.Errorf("--store must be pods, deletions or similar, not %q", o.store)
	case o.keys < 0 || o.keys > 0 && o.store == "pods":
		return nil, errors.New("--keys must be positive, and needs --store deletions or similar")
	case o.strength == 0 && command == "ranges" && o.megabytes <= 1000:
		o.strength = 3
	case o.strength == 0:
		o.strength = 2
	}
	if o.filter, err = regexp.Compile(*filter); err != nil {
		return nil, fmt.Errorf("--case: %w", err)
	}
	if o.skip, err = regexp.Compile(*skip); err != nil {
		return nil, fmt.Errorf("--skip: %w", err)
	}
	if command == "aging" {
		return o, o.aging.resolve(o.quoin)
	}
	if _, err := exec.LookPath(o.quoin); err != nil && !o.list {
		return nil, fmt.Errorf("%w; set --quoin, or run ./mvnw -DskipTests package", err)
	}
	if _, err := exec.LookPath(o.etcd); err != nil && !o.list {
		return nil, fmt.Errorf("%w; set --etcd", err)
	}
	return o, nil
}

func (o *options) selects(name string) bool {
	return o.filter.MatchString(name) && !o.skip.MatchString(name)
}

var errNoCase = errors.New("no case is selected; --list prints the names")
