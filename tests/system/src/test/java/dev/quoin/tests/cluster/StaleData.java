package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.Metrics;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Poll;
import dev.quoin.tests.harness.ServerProgram;
import dev.quoin.tests.harness.StoppedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * The steps that the tests of copied, wiped and rolled-back members share. Their clusters store one value, in one key.
 */
final class StaleData {
    static final String ERROR = "is a copy or was rolled back";
    static final String DIVERGED = "has diverged";
    static final String PEER_WARNING = "refused a peer";
    static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);

    private static final String KEY = "key";
    private static final String RESTRICTED = "it serves nothing until it can catch up safely";
    static final String READY = "ready to serve client requests";
    private static final Duration REPEAT_INTERVAL = Duration.ofMillis(100);
    private static final int FATAL_EXIT = 3;

    private StaleData() {}

    static void assumeRaft() {
        ServerProgram program = ServerProgram.underTest();
        assumeTrue(program.isQuoin() && !program.sharedLog(), "only Quoin's Raft members report their durable index");
    }

    /** Starts 3 members with {@code --auto-repair}. */
    static Members startWithAutoRepair(Path directory) {
        return Members.initialMembers(directory, 3)
                .each(StaleData::enableAutoRepair)
                .start();
    }

    static void enableAutoRepair(NodeSpec spec) {
        spec.flag("--auto-repair", "true").flag("--corrupt-check-time", "2s");
    }

    /** Copies the data directory of a member to a new path, and returns that path. A running member is paused. */
    static Path copyData(Member member, Path target) {
        String source = member.spec().dataDir().toString();
        Command copy = new Command(List.of("cp", "-a", source, target.toString()));
        if (member.node().isAlive()) {
            try (StoppedProcess _ = StoppedProcess.of(member.node())) {
                copy.run("", Eventually.TIMEOUT).expectSuccess();
            }
        } else {
            copy.run("", Eventually.TIMEOUT).expectSuccess();
        }
        return target;
    }

    /** Copies the data directory of a member for a later {@link #rollBack}. */
    static void takeSnapshot(Member member) {
        copyData(member, snapshot(member));
    }

    /** Kills a member, and replaces its data directory with its snapshot. */
    static void rollBack(Member member) throws IOException {
        member.kill();
        member.wipe();
        Files.move(snapshot(member), member.spec().dataDir());
    }

    private static Path snapshot(Member member) {
        return Path.of(member.spec().dataDir() + ".snapshot");
    }

    /** Repeats a step for as long as a fault lasts. */
    static void during(Duration fault, Runnable step) {
        long start = System.nanoTime();
        while (System.nanoTime() - start < fault.toNanos()) {
            step.run();
            LockSupport.parkNanos(REPEAT_INTERVAL.toNanos());
        }
    }

    /** Sets the value, with retries during an election, and returns the revision. */
    static long write(Member member, String value) {
        return Poll.untilSuccess("a put through " + member, Eventually.TIMEOUT, () -> {
            try (MemberClient client = member.client(CALL_TIMEOUT)) {
                return client.put(KEY, value);
            }
        });
    }

    /** Returns the value from a linearizable read, with retries during an election. */
    static String read(Member member) {
        return Poll.untilSuccess("a read through " + member, Eventually.TIMEOUT, () -> {
            try (MemberClient client = member.client(CALL_TIMEOUT)) {
                return client.get(KEY, false);
            }
        });
    }

    /**
     * Sets the value, and waits until each member has saved that all others hold it. Every earlier copy of a data
     * directory is then detectable.
     */
    static void writeAndAwaitReports(Members members, String value) {
        Member writer = members.leader();
        write(writer, value);
        // The status may lag behind the last put, so a second put makes sure that its index covers the first.
        write(writer, value);
        long index;
        try (MemberClient client = writer.client()) {
            index = client.status().getRaftIndex();
        }
        for (Member reporter : members.up()) {
            String series = "quoin_peer_durable_index{peer=\"" + Long.toHexString(reporter.id()) + "\"}";
            for (Member peer : members.others(reporter)) {
                int port = peer.spec().ports().client();
                Poll.untilSuccess(peer + " to save the report of " + reporter, Eventually.TIMEOUT, () -> {
                    long saved = Metrics.of(port).sum(series);
                    assertThat(saved).isGreaterThanOrEqualTo(index);
                    return saved;
                });
            }
        }
    }

    /** Waits for the process to exit, and asserts that it names its stale data as the cause. */
    static void assertExitsAsStale(Member member) {
        List<String> log = member.node().log().toEnd(Eventually.TIMEOUT);
        member.node().awaitEnd();
        assertThat(member.node().exitCode()).as(member.node().logTail()).isEqualTo(1);
        assertThat(log).anyMatch(line -> line.contains(ERROR) && !line.contains(PEER_WARNING));
    }

    /** Waits for the process to exit, and asserts that it has failed with the error and was never ready. */
    static void assertExitsWithoutServing(Member member, String error) {
        List<String> log = member.node().log().toEnd(Eventually.TIMEOUT);
        member.node().awaitEnd();
        assertThat(member.node().exitCode()).as(member.node().logTail()).isNotZero();
        assertThat(member.node().logTail()).contains(error);
        assertThat(log).noneMatch(line -> line.contains(READY));
    }

    /** Waits until the process has learned that its log is behind its floor. */
    static void awaitRestriction(Member member) {
        member.node().log().awaitLine(line -> line.contains(RESTRICTED), Eventually.TIMEOUT, "the restriction");
    }

    /** Asserts that the process runs, and has not begun to serve. */
    static void assertWaits(Member member) {
        assertThat(member.node().isAlive()).as(member.node().logTail()).isTrue();
        assertThat(member.timesLogged(READY)).as(member.node().logTail()).isZero();
    }

    /** Restarts a member that has exited after a fatal error, as a service manager does. Fails after another exit. */
    static void restartAfterFatalError(Member member) {
        if (!member.node().isAlive()) {
            assertThat(member.node().exitCode()).as(member.node().logTail()).isEqualTo(FATAL_EXIT);
            member.launch();
        }
    }

    /** Returns the IDs of the voters, from a linearizable member list. */
    static List<Long> voterIds(Member via) {
        return Poll.untilSuccess("the member list of " + via, Eventually.TIMEOUT, () -> {
            try (MemberClient client = via.client(CALL_TIMEOUT)) {
                return client.members().stream()
                        .filter(listed -> !listed.getIsLearner())
                        .map(listed -> listed.getID())
                        .sorted()
                        .toList();
            }
        });
    }
}
