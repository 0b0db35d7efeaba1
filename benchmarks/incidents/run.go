package main

import (
	"errors"
	"fmt"
	"log"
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

func (results *report) measure() error {
	opts := results.opts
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
	c := newCluster(opts.stores[index], opts.stores[index].Name, opts.auth, opts)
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

func warmUp(c *cluster, shared []*client) error {
	d, err := newGoDriver(c, c.members)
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
			d, err := newGoDriver(c, known)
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
	meter := startCPUMeter()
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
		Elections: int(c.term - term), Exits: c.exits, Warning: f.warning, MachineCPU: meter.percent(),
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
