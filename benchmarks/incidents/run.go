package main

import (
	"fmt"
	"slices"
	"sync"
	"time"
)

const (
	beforeIncident = time.Second
	afterIncident  = 2 * time.Second
	// warmupRate is the number of writes/s, and of reads/s, that gets a JVM's request path compiled.
	warmupRate = 500
)

func warmUp(c *cluster, shared []*client) error {
	d, err := newGoDriver(c.members)
	if err != nil {
		return err
	}
	defer d.close()
	loads := []*load{newLoad(&client{name: "go", driver: d}, "warmup", warmupRate, c.opts.warmup)}
	for _, each := range shared {
		loads = append(loads, newLoad(each, "warmup", c.opts.rate, c.opts.warmup))
	}
	startLoads(loads, time.Now()).Wait()
	return nil
}

func startLoads(loads []*load, start time.Time) *sync.WaitGroup {
	var running sync.WaitGroup
	for _, l := range loads {
		running.Go(func() { l.run(start) })
	}
	return &running
}

// runIncident measures one incident, waits until the cluster has healed, and verifies its data.
func runIncident(c *cluster, in incident, round int, shared []*client) (*runResult, error) {
	c.exits = 0
	sick, err := c.chooseSick(in.role, round)
	if err != nil {
		return nil, err
	}
	runName := fmt.Sprintf("%s-%d", in.name, round)
	var loads []*load
	observers := map[*load]*observer{}
	if slices.Contains(c.opts.clients, "go") {
		for i, known := range [][]*member{c.members, c.others(sick), {sick}} {
			d, err := newGoDriver(known)
			if err != nil {
				return nil, err
			}
			defer d.close()
			l := newLoad(&client{name: goClients[i], driver: d}, runName, c.opts.rate, c.opts.duration)
			if observers[l], err = startObserver(d.etcd, l.keyPrefix()); err != nil {
				return nil, err
			}
			defer observers[l].close()
			loads = append(loads, l)
		}
	}
	for _, each := range shared {
		loads = append(loads, newLoad(each, runName, c.opts.rate, c.opts.duration))
	}

	start, term := time.Now(), c.term
	running := startLoads(loads, start)
	time.Sleep(beforeIncident)
	f := &fault{cluster: c, sick: sick, end: start.Add(c.opts.duration - afterIncident)}
	if err := in.inject(f); err != nil {
		return nil, err
	}
	if err := c.restartExited(); err != nil {
		return nil, err
	}
	running.Wait()
	if err := c.heal(); err != nil {
		return nil, fmt.Errorf("the cluster does not heal: %w", err)
	}

	result := &runResult{
		Store: c.Name, Incident: in.name, Round: round, Sick: sick.name, Start: start.UTC(),
		Elections: int(c.term - term), Exits: c.exits, Warning: f.warning,
	}
	for _, l := range loads {
		figures := l.summarize()
		acknowledged, err := verifyWrites(c.members, l, figures)
		if err != nil {
			return nil, err
		}
		if o := observers[l]; o != nil {
			o.verifyWatches(acknowledged, figures)
			if err := o.countLostLeases(c.leader.admin, figures); err != nil {
				return nil, err
			}
		}
		result.Clients = append(result.Clients, figures)
	}
	return result, nil
}
