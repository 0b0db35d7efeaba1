package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"slices"
	"time"
)

// A trial ages one store of one server with one workload.
type trial struct {
	*keyspace
	opts   *options
	server *server
	probes []probe
	report *agingReport
	// program is the one that currently runs.
	program string
}

// compareAging ages a store of each server, and prints the costs over age. The servers run one after another.
func compareAging(ctx context.Context, opts *options) (bool, error) {
	selected := slices.DeleteFunc(slices.Clone(probes), func(p probe) bool { return !opts.selects(p.name) })
	if opts.list {
		for _, p := range selected {
			fmt.Println(p.name)
		}
		return true, nil
	}
	if len(selected) == 0 {
		return false, errNoCase
	}
	pods, podBytes, err := readPods(os.Getenv("BENCH_OBJECTS"))
	if err != nil {
		return false, err
	}
	report := newAgingReport(&opts.aging)
	// An unwritable file fails here, and not after the first measurement.
	if err := report.save(); err != nil {
		return false, err
	}
	for _, w := range opts.aging.workloads {
		for _, s := range opts.aging.servers {
			t := &trial{keyspace: &keyspace{workload: w, pods: pods}, opts: opts, server: s, probes: selected, report: report}
			if err := t.run(ctx, int(opts.aging.gigabytes*1e9)/podBytes); ctx.Err() != nil {
				return false, ctx.Err()
			} else if err != nil {
				report.Failures = append(report.Failures, fmt.Sprintf("%s, %s: %v", w.name, s.label, err))
				log.Print(report.Failures[len(report.Failures)-1])
			}
		}
		report.print(w.name)
	}
	return len(report.Failures) == 0, report.save()
}

func (t *trial) run(ctx context.Context, otherKeys int) (err error) {
	a := &t.opts.aging
	// The largest workload, jobs, writes about 30 kB for each key.
	needed := int64(2*a.gigabytes*1e9) + int64(a.perCompaction)*30_000
	flags := t.server.flags
	if needed > 2<<30 {
		flags = append([]string{fmt.Sprint("--quota-backend-bytes=", 2*needed)}, flags...)
	}
	t.program = cmp.Or(t.server.former, t.server.program)
	if t.member, err = startMember(ctx, t.opts, t.program, 0, flags...); err != nil {
		return err
	}
	defer t.member.stop()
	if otherKeys > 0 {
		if _, err := load(ctx, t.member.admin, otherKeys, t.pods); err != nil {
			return err
		}
	}
	if err := t.warm(ctx); err != nil {
		return err
	}
	for age, compactions := 0, 0; ; compactions++ {
		// The first compaction is that of a new store.
		count := min(a.perCompaction, a.keys-age, compactions*a.perCompaction)
		age += count
		if err := t.ageAndMeasure(ctx, age, count, compactions%a.measureEvery == 0); err != nil {
			return fmt.Errorf("after %d keys: %w", age, err)
		}
		if age == a.keys {
			return t.listAmongUncompacted(ctx)
		}
	}
}

func (t *trial) ageAndMeasure(ctx context.Context, age, count int, due bool) error {
	a := &t.opts.aging
	before := t.member.cpu()
	if err := t.age(ctx, count); err != nil {
		return err
	}
	upgrade, last := t.program != t.server.program && age >= a.upgradeAt, age == a.keys
	if !due && !upgrade && !last {
		return nil
	}
	t.member.awaitQuiet(200*time.Millisecond, time.Minute)
	if count > 0 {
		t.add(age, "write", "CPU µs per key", float64((t.member.cpu()-before).Microseconds())/float64(count))
	}
	if upgrade {
		t.program = t.server.program
		if err := t.restart(ctx, age, "upgrade"); err != nil {
			return err
		}
		if err := t.warm(ctx); err != nil {
			return err
		}
	}
	if err := t.measure(ctx, age); err != nil {
		return err
	}
	if a.restart == "each" || a.restart == "last" && last {
		if err := t.restart(ctx, age, "restart"); err != nil {
			return err
		}
		if !last || a.uncompacted > 0 {
			if err := t.warm(ctx); err != nil {
				return err
			}
		}
	}
	t.report.logProgress(t.name, t.server.label, age)
	return t.report.save()
}

func (t *trial) add(age int, name, unit string, value float64) {
	t.report.Figures = append(t.report.Figures, figure{t.name, t.server.label, age, name, unit, value})
}

func (t *trial) warm(ctx context.Context) error {
	warm, err := t.warmUp(ctx, t.probes, t.opts.aging.warmUp)
	if err == nil && !warm && t.opts.aging.warmUp > 0 {
		log.Printf("%s: the JIT compilers are still busy after --max-warmup", t.server.label)
	}
	return err
}

func (t *trial) measure(ctx context.Context, age int) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(t.opts.aging.idle):
	}
	resident, err := t.member.residentBytes()
	if err != nil {
		return err
	}
	// etcd keeps its store in member/snap, and Quoin in member/store. The rest is mostly the preallocated log.
	store, all := t.member.diskBytes("member/snap")+t.member.diskBytes("member/store"), t.member.diskBytes("")
	for _, p := range t.probes {
		send, err := p.prepare(ctx, t.keyspace)
		if err == nil {
			err = t.addCost(age, p.name, send)
		}
		if err != nil {
			return err
		}
	}
	t.add(age, "memory", "MiB", float64(resident)/(1<<20))
	t.add(age, "store", "MiB", float64(store)/(1<<20))
	t.add(age, "data-directory", "MiB", float64(all)/(1<<20))
	return nil
}

func (t *trial) addCost(age int, name string, send func() error) error {
	millis, err := t.member.cpuPerRequest(send, &t.opts.aging)
	if err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	t.add(age, name, "CPU ms", millis)
	return nil
}

// restart measures the time from the launch until the first read, and checks that the keys are still there.
func (t *trial) restart(ctx context.Context, age int, name string) error {
	if err := t.member.shutDown(); err != nil {
		return err
	}
	began := time.Now()
	if err := t.member.launch(ctx, t.opts, t.program); err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	t.add(age, name, "ms", time.Since(began).Seconds()*1000)
	t.add(age, name+"-cpu", "CPU ms", t.member.cpu().Seconds()*1000)
	return t.lister(ctx, 0, t.current)()
}

// listAmongUncompacted lists 100 keys between deleted ones, before the last write and in the middle of the deletions.
func (t *trial) listAmongUncompacted(ctx context.Context) error {
	a := &t.opts.aging
	if a.uncompacted == 0 {
		return nil
	}
	k, middle, err := deleteAmongSurvivors(ctx, t.member, a.uncompacted)
	if err != nil {
		return err
	}
	t.member.awaitQuiet(200*time.Millisecond, time.Minute)
	return errors.Join(t.addCost(a.keys, "uncompacted-previous", k.lister(ctx, k.pastRevision, k.past)),
		t.addCost(a.keys, "uncompacted-middle", k.lister(ctx, middle.pastRevision, middle.past)))
}

// deleteAmongSurvivors writes 100 keys, and then puts and deletes others between them. The past revision of middle is
// the one after half of the deletions.
func deleteAmongSurvivors(ctx context.Context, m *member, deleted int) (k *keyspace, middle *dataset, err error) {
	k = &keyspace{member: m, workload: workloads[0]}
	k.prefix = "/uncompacted/"
	var keys []string
	for i := range survivors {
		keys = append(keys, fmt.Sprintf("%s-%02d", k.keyAt(i*deleted/survivors), i))
	}
	if k.current, _, err = k.put(ctx, keys); err != nil {
		return nil, nil, err
	}
	if err := cmp.Or(k.churn(ctx, deleted/2), k.advance(ctx)); err != nil {
		return nil, nil, err
	}
	middle = &dataset{past: k.past, pastRevision: k.pastRevision}
	err = cmp.Or(k.churn(ctx, deleted-deleted/2), k.advance(ctx))
	middle.current = k.current
	return k, middle, err
}
