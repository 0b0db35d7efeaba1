package main

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"os/exec"
	"slices"
	"strings"
	"time"
)

type agingOptions struct {
	compare, agedBy, workloadNames, restart, jsonFile, svgFile string
	keys, perCompaction, measureEvery, upgradeAt, uncompacted  int
	gigabytes                                                  float64
	warmUp, window, idle                                       time.Duration
	serverFlags                                                []string

	servers   []*server
	workloads []workload
}

// A server is one column of the comparison. If former is set, that program runs until the upgrade.
type server struct {
	label, program, former string
	flags                  []string
}

func (a *agingOptions) declare(flags *flag.FlagSet) {
	flags.StringVar(&a.compare, "compare", "rocksdb",
		"`list` of backends of this checkout and of LABEL=PROGRAM; ratios refer to the first")
	flags.Func("server-flag", "`LABEL=FLAG` adds a flag to one server; may be repeated", func(text string) error {
		a.serverFlags = append(a.serverFlags, text)
		return nil
	})
	flags.StringVar(&a.workloadNames, "workload", "queue",
		"`list` of queue, locks, leases, hot-keys, events and jobs, or all; each gets a new store")
	flags.IntVar(&a.keys, "keys", 400_000, "total `number` of short-lived keys")
	flags.IntVar(&a.perCompaction, "keys-per-compaction", 50_000, "`number` of short-lived keys between compactions")
	flags.IntVar(&a.measureEvery, "measure-every", 1, "measure after this `number` of compactions, and after the last")
	flags.Float64Var(&a.gigabytes, "gigabytes", 0, "`size` of other data, which consists of pods")
	flags.IntVar(&a.uncompacted, "uncompacted", 0,
		"at the end, list past revisions among this `number` of deleted keys that are not compacted")
	flags.StringVar(&a.restart, "restart", "last", "`when` to measure a restart: each measurement, last or never")
	flags.StringVar(&a.agedBy, "aged-by", "", "`list` of LABEL=PROGRAM; the program runs that server until the upgrade")
	flags.IntVar(&a.upgradeAt, "upgrade-at", 0, "`number` of keys before the upgrade of --aged-by (default: all)")
	flags.DurationVar(&a.idle, "idle", 0, "idle time between a compaction and its measurement")
	flags.DurationVar(&a.warmUp, "max-warmup", time.Minute, "limit of the warm-up after each start")
	flags.DurationVar(&a.window, "window", 150*time.Millisecond, "duration of each of the 3 samples of a request")
	flags.StringVar(&a.jsonFile, "json", "", "`file` for all figures")
	flags.StringVar(&a.svgFile, "svg", "", "`file` for a plot of the figures over age")
}

// resolve checks the options, and sets the servers and the workloads.
func (a *agingOptions) resolve(quoin string) error {
	switch {
	case a.keys < 0 || a.uncompacted < 0 || a.gigabytes < 0:
		return errors.New("--keys, --uncompacted and --gigabytes must not be negative")
	case a.perCompaction < 1 || a.measureEvery < 1:
		return errors.New("--keys-per-compaction and --measure-every must be at least 1")
	case a.upgradeAt < 0 || a.upgradeAt > a.keys || a.upgradeAt > 0 && a.agedBy == "":
		return errors.New("--upgrade-at must be from 1 to --keys, and needs --aged-by")
	case !slices.Contains([]string{"each", "last", "never"}, a.restart):
		return fmt.Errorf("--restart must be each, last or never, not %q", a.restart)
	}
	a.upgradeAt = cmp.Or(a.upgradeAt, a.keys)
	for name := range strings.SplitSeq(a.workloadNames, ",") {
		at := slices.IndexFunc(workloads, func(w workload) bool { return w.name == name })
		switch {
		case name == "all":
			a.workloads = append(a.workloads, workloads...)
		case at < 0:
			return fmt.Errorf("--workload: %q is unknown; see --help", name)
		default:
			a.workloads = append(a.workloads, workloads[at])
		}
	}
	return a.resolveServers(quoin)
}

func (a *agingOptions) resolveServers(quoin string) error {
	byLabel := map[string]*server{}
	for entry := range strings.SplitSeq(a.compare, ",") {
		label, program, named := strings.Cut(entry, "=")
		s := &server{label: label, program: program}
		if !named {
			s.program, s.flags = quoin, []string{"--backend=" + label}
		}
		if label == "" || byLabel[label] != nil {
			return fmt.Errorf("--compare: %q needs a label of its own", entry)
		}
		if _, err := exec.LookPath(s.program); err != nil {
			return fmt.Errorf("--compare %s: %w", label, err)
		}
		byLabel[label], a.servers = s, append(a.servers, s)
	}
	for _, entry := range a.serverFlags {
		label, text, _ := strings.Cut(entry, "=")
		if byLabel[label] == nil || text == "" {
			return fmt.Errorf("--server-flag: %q is not LABEL=FLAG with a label of --compare", entry)
		}
		byLabel[label].flags = append(byLabel[label].flags, text)
	}
	for entry := range strings.FieldsFuncSeq(a.agedBy, func(c rune) bool { return c == ',' }) {
		label, program, _ := strings.Cut(entry, "=")
		if byLabel[label] == nil {
			return fmt.Errorf("--aged-by: %q is not LABEL=PROGRAM with a label of --compare", entry)
		}
		if _, err := exec.LookPath(program); err != nil {
			return fmt.Errorf("--aged-by %s: %w", label, err)
		}
		byLabel[label].former = program
	}
	return nil
}
