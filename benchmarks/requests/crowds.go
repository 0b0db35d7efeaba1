package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"math/rand/v2"
	"runtime/debug"
	"slices"
	"strings"
	"time"
)

// A scenario is a sequence of bursts.
type scenario struct {
	name string
	run  func(*crowd)
}

type crowdCase struct {
	scenario
	setting
	transport string
	clients   int
}

// Consecutive cases with the same setting share a member until one fails.
type setting struct{ limitMiB, group int }

func (c crowdCase) String() string {
	memory := "default"
	if c.limitMiB > 0 {
		memory = fmt.Sprint(c.limitMiB, "MiB")
	}
	return fmt.Sprintf("%s/%s/%d/%s", memory, c.transport, c.clients, c.name)
}

func allCases(opts *options) (cases []crowdCase) {
	transports := []string{"grpc", "json"}
	// The first group keeps its store small, because 1,000 clients download it.
	groups := [][]scenario{adminScenarios, slices.Concat(readScenarios(opts), writeScenarios, coordinationScenarios)}
	for l, limitMiB := range []int{0, 512} {
		for group, scenarios := range groups {
			for i, s := range scenarios {
				for t, transport := range transports {
					for n, clients := range []int{1, 50, 1000} {
						// To save time, these cases use one transport without the limit, and the other one with it.
						isOtherTurn := (clients == 1000 || strings.HasPrefix(s.name, "range-")) &&
							(uint64(l+i+t+n)+opts.seed)%2 == 1
						isMissingInGateway := s.name == "list-stream" && transport == "json"
						if !isOtherTurn && !isMissingInGateway {
							cases = append(cases, crowdCase{s, setting{limitMiB, group}, transport, clients})
						}
					}
				}
			}
		}
	}
	for _, transport := range transports {
		leases := scenario{"leases-beside-lists", leasesBesideLists}
		cases = append(cases, crowdCase{leases, setting{limitMiB: 256}, transport, 1000})
	}
	return cases
}

// compareCrowds runs the selected cases on Quoin, and those that fail also on etcd.
func compareCrowds(ctx context.Context, opts *options) (bool, error) {
	cases := allCases(opts)
	total := len(cases)
	cases = slices.DeleteFunc(cases, func(c crowdCase) bool { return !opts.selects(c.String()) })
	for random := rand.New(rand.NewPCG(opts.seed, 0)); opts.sample > 0 && len(cases) > opts.sample; {
		i := random.IntN(len(cases))
		cases = slices.Delete(cases, i, i+1)
	}
	if len(cases) == 0 {
		return false, errNoCase
	}
	if opts.list {
		printNames(cases)
		return true, nil
	}
	debug.SetGCPercent(300)
	quoin, etcd := &runner{opts: opts, program: opts.quoin}, &runner{opts: opts, program: opts.etcd}
	defer quoin.stop()
	served, byNeither, worse := 0, 0, 0
	began := time.Now()
	for i, c := range cases {
		if opts.stopAfter > 0 && time.Since(began) > opts.stopAfter {
			fmt.Printf("Omitted %d cases because of --stop-after.\n", len(cases)-i)
			break
		}
		caseBegan := time.Now()
		failure, err := quoin.run(ctx, c)
		if err != nil {
			return false, err
		}
		log.Printf("%d/%d %v %.2f s", i+1, len(cases), c, time.Since(caseBegan).Seconds())
		if failure == nil {
			served++
			continue
		}
		etcdFailure, err := etcd.run(ctx, c)
		etcd.stop()
		if err != nil {
			return false, err
		}
		verdict, etcdOutcome := "FAILED", "served"
		if etcdFailure != nil {
			etcdOutcome = etcdFailure.Error()
		}
		if etcdFailure == nil || errors.As(failure, &violation{}) {
			worse++
		} else {
			verdict = "NEITHER"
			byNeither++
		}
		fmt.Printf("%s %v\n  Quoin: %v\n  etcd:  %s\n", verdict, c, failure, etcdOutcome)
	}
	fmt.Printf("%d cases with seed %d: %d served, %d served by neither store, %d failed.\n",
		served+byNeither+worse, opts.seed, served, byNeither, worse)
	if served+byNeither+worse == total {
		return worse == 0, checkAllSent()
	}
	return worse == 0, nil
}

// A runner runs cases on one program, and starts its members as needed.
type runner struct {
	opts    *options
	program string
	member  *member
	setting setting
}

// run returns the failure of the case, or an error if the case could not be tried.
func (r *runner) run(ctx context.Context, c crowdCase) (failure, err error) {
	if r.member == nil || r.setting != c.setting {
		r.stop()
		r.setting = c.setting
		if r.member, err = startMember(ctx, r.opts, r.program, c.limitMiB); err != nil {
			return nil, err
		}
	}
	caseCtx, cancel := context.WithTimeout(ctx, r.opts.deadline)
	defer cancel()
	clients := &crowd{ctx: caseCtx, member: r.member, prefix: "/" + c.String() + "/", size: c.clients}
	if clients.all, clients.err = r.member.connect(caseCtx, c.transport, c.clients); clients.err == nil {
		c.run(clients)
	}
	if failure = clients.err; failure != nil {
		if r.member.exitsWithin(300 * time.Millisecond) {
			failure = expect(false, "the member exited or was killed for lack of memory")
		}
		r.stop()
	}
	return failure, ctx.Err()
}

func (r *runner) stop() {
	r.member.stop()
	r.member = nil
}
