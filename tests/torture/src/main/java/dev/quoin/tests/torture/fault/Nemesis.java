package dev.quoin.tests.torture.fault;

import dev.quoin.tests.torture.cluster.Cluster;
import dev.quoin.tests.torture.cluster.Journal;
import dev.quoin.tests.torture.cluster.Member;
import dev.quoin.tests.torture.cluster.Monitor;
import dev.quoin.tests.torture.cluster.Operator;
import dev.quoin.tests.torture.cluster.Origin;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/**
 * Injects faults in rounds. A round starts one or two faults, checks that a healthy majority is available, ends the
 * faults, and checks that all members recover and agree.
 */
public final class Nemesis {
    private static final int MAX_BRIEF_MILLIS = 1500;

    /** A repair waits for a member to start, removes it, adds it, and waits for it to catch up. */
    private static final int REPAIR_STEPS = 4;

    private final Cluster cluster;
    private final Monitor monitor;
    private final Journal journal;
    private final Operator operator;
    private final Set<Fault> faults;
    private final Pace pace;
    private final SplittableRandom seed;
    /** The faults that have not yet begun a round. Every fault begins one before any begins a second. */
    private final List<Fault> deck = new ArrayList<>();

    /** True until the first member is wiped. Later, snapshots and replacements would erase the traces of the origin. */
    private boolean wipesFirstMember;

    /** The timing of a round. */
    public enum Pace {
        /** 20% of the rounds are brief, and end without the check of availability. */
        NORMAL(true, 0, 8000, 2000),
        /** Every round lasts about 1 s, and then until the healthy majority is available. */
        SHORT(false, 500, 1500, 500);

        private final boolean hasBriefRounds;
        private final int minHoldMillis;
        private final int maxHoldMillis;
        private final int maxGapMillis;

        Pace(boolean hasBriefRounds, int minHoldMillis, int maxHoldMillis, int maxGapMillis) {
            this.hasBriefRounds = hasBriefRounds;
            this.minHoldMillis = minHoldMillis;
            this.maxHoldMillis = maxHoldMillis;
            this.maxGapMillis = maxGapMillis;
        }
    }

    private record Injection(Fault fault, Member victim) {
        @Override
        public String toString() {
            return fault.hasVictim() ? fault + " of " + victim : fault.toString();
        }
    }

    public Nemesis(
            Cluster cluster, Monitor monitor, Journal journal, Set<Fault> faults, Pace pace, SplittableRandom seed) {
        this.cluster = cluster;
        this.monitor = monitor;
        this.journal = journal;
        this.operator = new Operator(cluster, journal);
        this.faults = faults;
        this.pace = pace;
        this.seed = seed;
        this.wipesFirstMember = faults.contains(Fault.WIPE) && cluster.origin() != Origin.FOUNDED;
    }

    /** Runs one round on a healthy cluster, and returns its faults. */
    public List<Fault> runRound() {
        Round round = new Round(cluster, operator, monitor, journal, seed.split());
        boolean brief = round.random.nextInt(5) == 0 && pace.hasBriefRounds;
        Optional<Member> leader = cluster.leader();
        List<Injection> injections = plan(round, leader);
        Deque<Runnable> endings = new ArrayDeque<>();
        for (Injection injection : injections) {
            round.sleepUpTo(injection == injections.getFirst() ? 1 : pace.maxGapMillis);
            journal.event(injection
                    + leader.map(member -> " (leader: " + member + ")").orElse(""));
            journal.count("fault " + injection.fault, 1);
            announce(injection);
            endings.push(injection.fault.inject(round, injection.victim));
        }
        journal.count("rounds with " + injections.size() + (injections.size() == 1 ? " fault" : " faults"), 1);
        journal.sleep(Duration.ofMillis(
                round.random.nextInt(pace.minHoldMillis, brief ? MAX_BRIEF_MILLIS : pace.maxHoldMillis)));
        if (!brief) {
            monitor.requireAvailable(round.mustServe(), round.diskIsFull, "in a healthy majority during " + injections);
        }
        for (Injection injection : injections.reversed()) {
            round.sleepUpTo(injection == injections.getLast() ? 1 : pace.maxGapMillis);
            journal.event("end of " + injection);
            endings.pop().run();
        }
        for (Runnable repair : round.repairs) {
            CompletableFuture<Void> done = journal.fork("repair", repair);
            monitor.require(done::isDone, REPAIR_STEPS, () -> "the operator cannot " + operator.progress());
        }
        monitor.requireRecovered("after " + injections);
        round.checks.forEach(Runnable::run);
        cluster.machines().forEach(machine -> machine.setMayDiverge(false));
        cluster.leaderTrouble().recovered();
        return injections.stream().map(Injection::fault).toList();
    }

    private void announce(Injection injection) {
        switch (injection.fault) {
            case FULL_DISK, SLOW_DISK, HUNG_DISK ->
                cluster.leaderTrouble().diskFaultBegins(injection.victim.toString());
            default -> cluster.leaderTrouble().faultBegins();
        }
    }

    /** Returns true if the next round upgrades a member. */
    public boolean hasPendingUpgrades() {
        return faults.contains(Fault.UPGRADE) && !cluster.outdated().isEmpty();
    }

    private List<Injection> plan(Round round, Optional<Member> leader) {
        List<Injection> injections = new ArrayList<>();
        if (hasPendingUpgrades()) {
            injections.add(new Injection(Fault.UPGRADE, round.any(cluster.outdated())));
        } else if (wipesFirstMember) {
            wipesFirstMember = false;
            injections.add(new Injection(Fault.WIPE, cluster.members().getFirst()));
        } else {
            draw(round)
                    .ifPresent(fault ->
                            injections.add(new Injection(fault, victim(round, fault.victims(cluster), leader))));
        }
        if (!injections.isEmpty() && round.random.nextInt(5) < 2) {
            Injection first = injections.getFirst();
            Member victim = victim(round, cluster.servers(), leader);
            List<Fault> allowed = faults.stream()
                    .filter(second -> first.fault.allows(second, victim == first.victim, cluster))
                    .filter(second -> second.victims(cluster).contains(victim))
                    .toList();
            if (!allowed.isEmpty()) {
                injections.add(new Injection(round.any(allowed), victim));
            }
        }
        return injections;
    }

    private Optional<Fault> draw(Round round) {
        if (deck.isEmpty()) {
            deck.addAll(faults);
            deck.remove(Fault.UPGRADE);
            Collections.shuffle(deck, round.random.split());
        }
        return deck.isEmpty() ? Optional.empty() : Optional.of(deck.removeLast());
    }

    /** Chooses the leader half of the time, and otherwise any candidate. */
    private static Member victim(Round round, List<Member> candidates, Optional<Member> leader) {
        Member any = round.any(candidates);
        return round.random.nextBoolean() ? leader.filter(candidates::contains).orElse(any) : any;
    }
}
