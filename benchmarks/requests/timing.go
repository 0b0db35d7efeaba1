package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log"
	"maps"
	"os"
	"slices"
	"strings"
	"sync"
	"time"
)

const (
	// A cheap case is repeated for at least this long, which also warms it up.
	minCaseTime = 500 * time.Millisecond
	// The kernel adds a running thread's time to its process only at a tick, or when the thread sleeps.
	settleTime = time.Millisecond
)

// A timedScenario runs on one connection. Its bursts have the given number of requests.
type timedScenario struct {
	name     string
	requests int
	run      func(*crowd)
}

// A timedCase is a scenario on the small or the large store, through gRPC, JSON or the tools.
type timedCase struct {
	timedScenario
	store, transport string
}

func (c timedCase) String() string { return c.store + "/" + c.transport + "/" + c.name }

// A cost is that of one request, in milliseconds.
type cost struct {
	CPU     float64 `json:"cpuMillis"`
	Latency float64 `json:"latencyMillis"`
}

// A meter collects the costs of the bursts of one case on one member.
type meter struct {
	member *member
	client *client
	// toolCPU is the CPU time of the commands that have ended.
	toolCPU time.Duration
	costs   map[string][]cost
}

// begin starts a measurement, and returns the function that ends it.
func (m *meter) begin(burst string, requests int) (end func()) {
	read := func() (cpu, waited time.Duration) {
		time.Sleep(settleTime)
		return m.member.cpuWithoutCompilers() + m.toolCPU, time.Duration(m.client.waited.Load())
	}
	each := func(total time.Duration) float64 { return float64(total/time.Duration(requests)) / 1e6 }
	cpuBefore, waitedBefore := read()
	return func() {
		cpu, waited := read()
		m.costs[burst] = append(m.costs[burst], cost{each(cpu - cpuBefore), each(waited - waitedBefore)})
	}
}

// median omits the first round, which loads data and classes.
func (m *meter) median(burst string) cost {
	of := func(field func(cost) float64) float64 {
		var values []float64
		for _, c := range m.costs[burst][1:] {
			values = append(values, field(c))
		}
		slices.Sort(values)
		return values[len(values)/2]
	}
	return cost{of(func(c cost) float64 { return c.CPU }), of(func(c cost) float64 { return c.Latency })}
}

// cpuWithoutCompilers repeats its readings until the compilers' time is the same before and after the process's.
func (m *member) cpuWithoutCompilers() time.Duration {
	compiling := m.compilerCPU()
	for try := 0; ; try++ {
		total, before := m.cpu(), compiling
		if compiling = m.compilerCPU(); compiling == before || try == 10 {
			return total - compiling
		}
	}
}

type timedRow struct {
	Case    string `json:"case"`
	Request string `json:"request"`
	Rounds  int    `json:"rounds"`
	Etcd    cost   `json:"etcd"`
	Quoin   cost   `json:"quoin"`
}

func (r timedRow) cpuRatio() float64     { return r.Quoin.CPU / r.Etcd.CPU }
func (r timedRow) latencyRatio() float64 { return r.Quoin.Latency / r.Etcd.Latency }
func (r timedRow) worseRatio() float64   { return max(r.cpuRatio(), r.latencyRatio()) }

type timingReport struct {
	Arguments []string   `json:"arguments"`
	Rows      []timedRow `json:"rows"`
	Failures  []string   `json:"failures"`
}

// compareMethods prints the cost of each RPC and command on both stores, with Quoin's worst ratio first.
func compareMethods(ctx context.Context, opts *options) (bool, error) {
	all := timedCases()
	cases := slices.DeleteFunc(slices.Clone(all), func(c timedCase) bool { return !opts.selects(c.String()) })
	if len(cases) == 0 {
		return false, errNoCase
	}
	if opts.list {
		printNames(cases)
		return true, nil
	}
	report := &timingReport{Arguments: os.Args[1:], Rows: []timedRow{}, Failures: []string{}}
	// An unwritable file fails here, and not after the measurements.
	if err := report.save(opts); err != nil {
		return false, err
	}
	for _, store := range []string{"small", "large"} {
		own := slices.DeleteFunc(slices.Clone(cases), func(c timedCase) bool { return c.store != store })
		if err := report.measureStore(ctx, opts, own); err != nil {
			return false, err
		}
	}
	report.print()
	if len(cases) == len(all) && len(report.Failures) == 0 {
		return true, checkAllSent()
	}
	return len(report.Failures) == 0, nil
}

// measureStore runs cases of the same store on a new member of each program.
func (r *timingReport) measureStore(ctx context.Context, opts *options, cases []timedCase) error {
	if len(cases) == 0 {
		return nil
	}
	var members [2]*member
	var failures [2]error
	var preparing sync.WaitGroup
	for i, program := range []string{opts.etcd, opts.quoin} {
		preparing.Go(func() {
			if members[i], failures[i] = startMember(ctx, opts, program, 0); failures[i] == nil {
				failures[i] = prepareStore(&crowd{ctx: ctx, member: members[i]}, opts, cases[0].store)
				members[i].awaitQuiet(200*time.Millisecond, time.Minute)
			}
		})
	}
	preparing.Wait()
	defer members[0].stop()
	defer members[1].stop()
	if err := errors.Join(failures[:]...); err != nil {
		return err
	}
	for _, c := range cases {
		began := time.Now()
		rows, failure := c.measure(ctx, members, opts.rounds)
		if ctx.Err() != nil {
			return ctx.Err()
		}
		log.Printf("%v %.2f s", c, time.Since(began).Seconds())
		if r.Rows = append(r.Rows, rows...); failure != nil {
			r.Failures = append(r.Failures, fmt.Sprintf("%v: %v", c, failure))
		}
		slices.SortStableFunc(r.Rows, func(a, b timedRow) int { return cmp.Compare(b.worseRatio(), a.worseRatio()) })
		if err := r.save(opts); err != nil {
			return err
		}
	}
	return nil
}

// measure alternates between the members of etcd and Quoin.
func (c timedCase) measure(ctx context.Context, members [2]*member, minRounds int) (rows []timedRow, err error) {
	var meters [2]*meter
	for i, m := range members {
		meters[i] = &meter{member: m, client: &client{}, costs: map[string][]cost{}}
		if c.transport != "tools" {
			clients, err := m.connect(ctx, c.transport, 1)
			if err != nil {
				return nil, err
			}
			meters[i].client = clients[0]
		}
	}
	rounds := 0
	for began := time.Now(); rounds <= minRounds || time.Since(began) < minCaseTime; rounds++ {
		for _, m := range meters {
			if err := c.runOnce(ctx, m, fmt.Sprintf("/%v/%d/", c, rounds)); err != nil {
				return nil, fmt.Errorf("%s: %w", m.member.program, err)
			}
		}
	}
	for _, burst := range slices.Sorted(maps.Keys(meters[0].costs)) {
		rows = append(rows, timedRow{c.String(), burst, rounds - 1, meters[0].median(burst), meters[1].median(burst)})
	}
	return rows, nil
}

func (c timedCase) runOnce(ctx context.Context, m *meter, prefix string) error {
	ctx, cancel := context.WithTimeout(ctx, rangeTimeout)
	defer cancel()
	clients := &crowd{ctx: ctx, member: m.member, prefix: prefix, meter: m, sequential: true,
		size: c.requests, all: slices.Repeat([]*client{m.client}, c.requests)}
	c.run(clients)
	return clients.err
}

func (r *timingReport) save(opts *options) error {
	if opts.jsonFile == "" {
		return nil
	}
	return writeJSON(opts.jsonFile, r)
}

func (r *timingReport) print() {
	fmt.Println("| Case | Request | etcd, CPU ms | Quoin, CPU ms | Ratio | etcd, latency ms | Quoin, latency ms | Ratio |")
	fmt.Println("|---|---|" + strings.Repeat("---:|", 6))
	for _, row := range r.Rows {
		fmt.Printf("| %s | %s | %s | %s | %.2f | %s | %s | %.2f |\n", row.Case, row.Request,
			rounded(row.Etcd.CPU), rounded(row.Quoin.CPU), row.cpuRatio(),
			rounded(row.Etcd.Latency), rounded(row.Quoin.Latency), row.latencyRatio())
	}
	for _, failure := range r.Failures {
		fmt.Println("FAILED", failure)
	}
}
