package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"time"
)

// A store has one program for all members, or one for each member.
type store struct {
	Name     string   `json:"name"`
	Programs []string `json:"programs"`
}

type options struct {
	stores                              []store
	incidents                           []incident
	clients                             []string
	rounds, rate                        int
	duration, warmup, settle, timeLimit time.Duration
	parallel                            bool
	jsonFile, logDir, workDir           string
}

var storeName = regexp.MustCompile(`^\w[\w.-]*$`)

func parseOptions(arguments []string) (*options, error) {
	var names []string
	for _, in := range incidents {
		names = append(names, in.name)
	}
	defaultStores := "quoin"
	if _, err := exec.LookPath("etcd"); err == nil {
		defaultStores = "etcd,quoin"
	}
	o := &options{}
	flags := flag.NewFlagSet("incidents", flag.ContinueOnError)
	flags.SetOutput(io.Discard)
	stores := flags.String("compare", defaultStores,
		"`list` of NAME=PROGRAM, or NAME=PROGRAM+PROGRAM+PROGRAM for a mixed cluster; the program quoin is this checkout")
	selected := flags.String("incident", strings.Join(names, ","), "`list` of incidents")
	clients := flags.String("client", "go", "`list` of clients: go, jetcd, etcd3, apiserver")
	flags.IntVar(&o.rounds, "rounds", 3, "number of runs of each incident")
	flags.IntVar(&o.rate, "rate", 50, "writes/s of each client, and as many reads/s")
	flags.DurationVar(&o.duration, "duration", 11*time.Second, "length of a run; the incident is 3s shorter")
	flags.DurationVar(&o.warmup, "warmup", 15*time.Second, "length of the load before the first run")
	flags.DurationVar(&o.settle, "settle", 3*time.Second, "time for which a cluster must be healthy before a run")
	flags.DurationVar(&o.timeLimit, "time-limit", 90*time.Minute, "time after which the benchmark stops")
	flags.BoolVar(&o.parallel, "parallel", false, "run all stores at the same time")
	flags.StringVar(&o.jsonFile, "json", "", "`file` for the results, saved after each run")
	flags.StringVar(&o.logDir, "logs", "", "`directory` in which to keep the logs of members and clients")
	flags.StringVar(&o.workDir, "work-dir", os.TempDir(), "`directory` for the temporary volumes")
	if err := flags.Parse(arguments); err != nil {
		if errors.Is(err, flag.ErrHelp) {
			fmt.Println("Usage: bench incidents [OPTION...]\nLists are separated by commas.")
			flags.SetOutput(os.Stdout)
			flags.PrintDefaults()
		}
		return nil, err
	}
	switch {
	case flags.NArg() > 0:
		return nil, fmt.Errorf("unexpected argument %q; see --help", flags.Arg(0))
	case o.rounds < 1:
		return nil, errors.New("--rounds must be at least 1")
	case o.rate < 1 || o.rate > 1000:
		return nil, errors.New("--rate must be from 1 to 1000")
	case o.duration < 4*time.Second || o.duration > 5*time.Minute:
		return nil, errors.New("--duration must be from 4s to 5m")
	case o.warmup < 0 || o.warmup > 5*time.Minute:
		return nil, errors.New("--warmup must be from 0s to 5m")
	}
	for _, name := range splitDistinct(*selected) {
		i := slices.Index(names, name)
		if i < 0 {
			return nil, fmt.Errorf("unknown incident %q; choose from %s", name, strings.Join(names, ", "))
		}
		o.incidents = append(o.incidents, incidents[i])
	}
	o.clients = splitDistinct(*clients)
	for _, name := range o.clients {
		if name != "go" && externalDrivers[name] == nil {
			return nil, fmt.Errorf("unknown client %q; choose from go, jetcd, etcd3, apiserver", name)
		}
	}
	for _, text := range splitDistinct(*stores) {
		s, err := parseStore(text)
		if err != nil {
			return nil, err
		}
		if slices.ContainsFunc(o.stores, func(other store) bool { return other.Name == s.Name }) {
			return nil, fmt.Errorf("two stores have the name %q", s.Name)
		}
		o.stores = append(o.stores, s)
	}
	return o, nil
}

func parseStore(text string) (store, error) {
	name, programs, found := strings.Cut(text, "=")
	if !found {
		programs = name
	}
	s := store{name, strings.Split(programs, "+")}
	if !storeName.MatchString(name) || (len(s.Programs) != 1 && len(s.Programs) != clusterSize) {
		return s, fmt.Errorf("the store %q is neither NAME=PROGRAM nor NAME=PROGRAM+PROGRAM+PROGRAM", text)
	}
	for i := range s.Programs {
		hint := ""
		if s.Programs[i] == "quoin" {
			s.Programs[i], hint = os.Getenv("BENCH_QUOIN"), "; run ./mvnw -DskipTests package"
		}
		if _, err := exec.LookPath(s.Programs[i]); err != nil {
			return s, fmt.Errorf("cannot run the store %s: %w%s", name, err, hint)
		}
	}
	return s, nil
}

func splitDistinct(list string) (items []string) {
	for item := range strings.SplitSeq(list, ",") {
		if !slices.Contains(items, item) {
			items = append(items, item)
		}
	}
	return items
}
