package main

import (
	"encoding/json"
	"fmt"
	"log"
	"os"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
)

type clientResult struct {
	Client            string   `json:"client"`
	Requests          int      `json:"requests"`
	Failed            int      `json:"failed"`
	Slow              int      `json:"slow"`
	LongestWait       int      `json:"longestWaitMs"`
	LostWrites        int      `json:"lostWrites,omitempty"`
	RepeatedWrites    int      `json:"repeatedWrites,omitempty"`
	EndedWatches      []string `json:"endedWatches,omitempty"`
	MissedEvents      int      `json:"missedEvents,omitempty"`
	DuplicateEvents   int      `json:"duplicateEvents,omitempty"`
	LongestWatchDelay int      `json:"longestWatchDelayMs,omitempty"`
	LostLeases        int      `json:"lostLeases,omitempty"`
	Violations        []string `json:"violations,omitempty"`
	// Errors maps each error text to the scheduled times of its requests, in ms since the start of the run.
	Errors map[string][]int64 `json:"errors,omitempty"`
}

func (r *clientResult) violatef(format string, arguments ...any) {
	r.Violations = append(r.Violations, fmt.Sprintf(format, arguments...))
}

type runResult struct {
	Store      string          `json:"store"`
	Incident   string          `json:"incident"`
	Round      int             `json:"round"`
	Sick       string          `json:"sick"`
	Start      time.Time       `json:"start"`
	Elections  int             `json:"elections"`
	Exits      int             `json:"exits,omitempty"`
	Warning    string          `json:"warning,omitempty"`
	MachineCPU int             `json:"machineCpuPercent"`
	Clients    []*clientResult `json:"clients"`
}

func (r *runResult) title() string {
	return fmt.Sprintf("%s, round %d, %s of %s", r.Store, r.Round, r.Incident, r.Sick)
}

// A report collects the runs of all stores. All runs have the same clients, in the same order.
type report struct {
	opts  *options
	mutex sync.Mutex // guards runs and the JSON file
	runs  []*runResult
}

func (r *report) add(run *runResult) error {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	r.runs = append(r.runs, run)
	line := fmt.Sprintf("%s: elections %d", run.title(), run.Elections)
	for _, c := range run.Clients {
		line += fmt.Sprintf("; %s: %d failed, %d slow, %d ms", c.Client, c.Failed, c.Slow, c.LongestWait)
		if len(c.Violations) > 0 {
			line += ", VIOLATION"
		}
	}
	log.Print(line)
	return saveJSON(r.opts.jsonFile, map[string]any{
		"stores": r.opts.stores, "rate": r.opts.rate, "seconds": r.opts.duration.Seconds(),
		"parallel": r.opts.parallel, "cores": runtime.NumCPU(), "runs": r.runs,
		"tls": r.opts.tls, "auth": r.opts.auth, "rangeStream": r.opts.rangeStream,
	})
}

// saveJSON does nothing if the file name is empty.
func saveJSON(file string, results map[string]any) error {
	if file == "" {
		return nil
	}
	text, err := json.Marshal(results)
	if err != nil {
		return err
	}
	return os.WriteFile(file, append(text, '\n'), 0o644)
}

// print prints the tables, warnings and violations, and returns the number of violations.
func (r *report) print() (violations int) {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	if len(r.runs) == 0 {
		return 0
	}
	var requests, streams []column
	for i, first := range r.runs[0].Clients {
		requests = append(requests, column{first.Client + ": ", func(run *runResult) []int {
			c := run.Clients[i]
			return []int{c.Failed, c.Slow, c.LongestWait}
		}})
		if slices.Contains(goClients, first.Client) {
			streams = append(streams, column{first.Client + ": ", func(run *runResult) []int {
				c := run.Clients[i]
				return []int{len(c.EndedWatches), c.LostLeases, c.LongestWatchDelay}
			}})
		}
	}
	fmt.Print("Each figure is the range over the rounds.\n\n")
	r.printTable(fmt.Sprintf("Failed / slow / longest wait in ms, of %d requests", r.runs[0].Clients[0].Requests), requests)
	if len(streams) > 0 {
		r.printTable("Ended watches / lost leases / longest watch delay in ms", streams)
	}
	r.printTable("Elections / members that exited by themselves", []column{
		{"", func(run *runResult) []int { return []int{run.Elections, run.Exits} }},
	})
	for _, run := range r.runs {
		if run.Warning != "" {
			fmt.Printf("Warning: %s: %s\n", run.title(), run.Warning)
		}
		for _, c := range run.Clients {
			if c.RepeatedWrites > 0 && len(c.Violations) == 0 {
				fmt.Printf("Warning: %s: %d writes of %s were applied twice; this client retries writes\n",
					run.title(), c.RepeatedWrites, c.Client)
			}
			for _, violation := range c.Violations {
				fmt.Printf("VIOLATION: %s, client %s: %s\n", run.title(), c.Client, violation)
				violations++
			}
		}
	}
	return violations
}

// A column is printed once for each store.
type column struct {
	prefix  string
	figures func(*runResult) []int
}

func (r *report) printTable(title string, columns []column) {
	fmt.Printf("%s:\n\n| Incident |", title)
	for _, c := range columns {
		for _, s := range r.opts.stores {
			fmt.Printf(" %s%s |", c.prefix, s.Name)
		}
	}
	fmt.Printf("\n|---|%s\n", strings.Repeat("---:|", len(columns)*len(r.opts.stores)))
	for _, in := range r.opts.incidents {
		fmt.Printf("| %s |", in.name)
		for _, c := range columns {
			for _, s := range r.opts.stores {
				fmt.Printf(" %s |", r.cell(s, in, c))
			}
		}
		fmt.Println()
	}
	fmt.Println()
}

func (r *report) cell(s store, in incident, c column) string {
	values := map[int][]int{}
	for _, run := range r.runs {
		if run.Store == s.Name && run.Incident == in.name {
			for i, figure := range c.figures(run) {
				values[i] = append(values[i], figure)
			}
		}
	}
	if len(values) == 0 {
		return "no result"
	}
	ranges := make([]string, len(values))
	for i, rounds := range values {
		low, high := slices.Min(rounds), slices.Max(rounds)
		ranges[i] = strconv.Itoa(low)
		if high > low {
			ranges[i] += "–" + strconv.Itoa(high)
		}
	}
	return strings.Join(ranges, " / ")
}
