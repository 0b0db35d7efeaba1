package dev.quoin.tests.cluster;

import dev.quoin.tests.harness.StoppedProcess;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Injects random faults into a minority of the members under load, one fault at a time. */
final class Faults {
    /** The number of retained log entries, small enough that a lagging member needs a snapshot. */
    static final int LOG_ENTRIES = 500;

    private static final int PUTS = 200;

    private final Members members;
    private final Load load;
    private final Random random;
    private final Map<String, Integer> counts = new TreeMap<>();
    private long since;
    private long termBefore;

    private enum Fault {
        KILLED,
        PAUSED,
        CUT_OFF,
        LEFT_BEHIND
    }

    Faults(Members members, Load load, Random random) {
        this.members = members;
        this.load = load;
        this.random = random;
    }

    /** Injects one random fault into a random minority of the members. */
    void next() {
        load.awaitPuts(PUTS);
        Fault fault = Fault.values()[random.nextInt(Fault.values().length)];
        List<Member> victims = new ArrayList<>(members.all());
        Collections.shuffle(victims, random);
        int max = (victims.size() - 1) / 2;
        victims.subList(1 + random.nextInt(max), victims.size()).clear();
        Member leader = members.leader();
        String what = victims + " " + fault + ", led by " + leader;
        System.out.println(what);
        counts.merge(fault.toString(), 1, Integer::sum);
        if (victims.contains(leader)) {
            load.gap(what);
            inject(fault, victims, () -> {
                load.awaitGapEnd();
                recordTerm();
            });
        } else {
            recordTerm();
            inject(fault, victims, () -> {});
        }
        load.awaitPuts(PUTS);
        if (members.term() > termBefore) {
            load.tolerate(what, since);
            System.out.println("unplanned election:\n" + elections());
        }
    }

    /**
     * Returns how many faults of each kind were injected, and how many snapshots were sent. Snapshots are counted
     * separately by whether the sender and the receiver run etcd or Quoin.
     */
    Map<String, Integer> counts() {
        return counts;
    }

    private void countSnapshot(Member started) {
        if (started.timesLogged("receiving snapshot") + started.timesLogged("applied snapshot") > 0) {
            String way = members.leader().spec().program().kind() + " to "
                    + started.spec().program().kind();
            counts.merge("snapshot from " + way, 1, Integer::sum);
        }
    }

    /** Records the current time and term. No election is expected from this point on. */
    private void recordTerm() {
        since = System.nanoTime();
        termBefore = members.term();
    }

    private String elections() {
        return members.all().stream()
                .flatMap(member -> member.node().log().soFar().stream()
                        .filter(line -> line.contains(" at term ") || line.contains("quorum"))
                        .map(line -> member + " " + line))
                .collect(Collectors.joining("\n"));
    }

    private void inject(Fault fault, List<Member> victims, Runnable election) {
        switch (fault) {
            case KILLED -> {
                victims.forEach(Member::kill);
                election.run();
                load.awaitPuts(PUTS);
                start(victims);
            }
            case LEFT_BEHIND -> {
                victims.forEach(Member::stop);
                election.run();
                load.awaitPuts(3 * LOG_ENTRIES);
                start(victims);
            }
            case PAUSED -> {
                victims.forEach(Member::markUnavailable);
                List<StoppedProcess> paused = victims.stream()
                        .map(victim -> StoppedProcess.of(victim.node()))
                        .toList();
                election.run();
                load.awaitPuts(PUTS);
                paused.forEach(StoppedProcess::close);
                awaitBack(victims);
            }
            case CUT_OFF -> {
                victims.forEach(Member::markUnavailable);
                victims.forEach(victim -> victim.gate().cut());
                election.run();
                load.awaitPuts(PUTS);
                victims.forEach(victim -> victim.gate().heal());
                awaitBack(victims);
            }
        }
    }

    private void start(List<Member> victims) {
        victims.forEach(Member::launch);
        victims.forEach(victim -> victim.awaitReady(Eventually.TIMEOUT));
        victims.forEach(this::countSnapshot);
    }

    private void awaitBack(List<Member> victims) {
        long now = members.up().getFirst().revision();
        victims.forEach(victim -> {
            Eventually.until(victim + " catches up", () -> victim.revision() >= now);
            // Catching up does not prove that the member can reach the leader. In etcd's peer protocol, each direction
            // uses its own connections, which recover separately.
            Eventually.until(victim + " reaches the leader", victim::readsLinearizably);
            victim.resume();
        });
    }
}
