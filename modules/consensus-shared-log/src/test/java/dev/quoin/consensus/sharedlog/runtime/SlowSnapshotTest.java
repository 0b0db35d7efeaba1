package dev.quoin.consensus.sharedlog.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.consensus.ConsensusContext;
import dev.quoin.api.consensus.ConsensusProvider;
import dev.quoin.api.consensus.Membership;
import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Host;
import dev.quoin.api.log.SharedLog;
import dev.quoin.consensus.sharedlog.order.Progress;
import dev.quoin.consensus.sharedlog.place.Claim;
import dev.quoin.consensus.sharedlog.place.Numbering;
import dev.quoin.consensus.sharedlog.record.LogRecord;
import dev.quoin.consensus.sharedlog.record.RecordKind;
import dev.quoin.consensus.sharedlog.record.Writer;
import dev.quoin.testkit.consensus.SimCluster;
import dev.quoin.testkit.consensus.SimMember;
import dev.quoin.testkit.host.Simulation;
import dev.quoin.testkit.log.SimulatedLog;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests that the log keeps the records after a snapshot until the receiving member has read them. */
class SlowSnapshotTest {
    private static final long SLOW_MEMBER = 3;
    private static final long KEPT = 10;

    private final Simulation simulation = new Simulation(1);
    private final SimulatedLog log = SimulatedLog.apart(simulation, Duration.ZERO);
    private boolean applyBlocked;
    private int commands;

    @Test
    void keepsLogDuringLongInstallation() {
        SimCluster cluster = new SimCluster(
                simulation,
                blockable(log.under(new SharedLogEngineProvider())),
                Map.of("snapshot-catchup-entries", Long.toString(KEPT)),
                3);
        cluster.startAll();
        cluster.awaitKnownLeader();
        cluster.awaitAgreement();
        SimMember slow = cluster.member(SLOW_MEMBER);
        slow.kill();
        cluster.awaitKnownLeader();
        for (int i = 0; i < 3; i++) {
            writeAndTrim(cluster);
        }
        slow.start();
        simulation.runUntil(
                "a snapshot arrives",
                () -> slow.host().disk().exists(SimMember.DIRECTORY.resolve("incoming.tmp")),
                SimCluster.PATIENCE);
        applyBlocked = true;
        long snapshotIndex = cluster.member(1).node().status().appliedIndex();
        for (int i = 0; i < 14; i++) {
            writeAndTrim(cluster);
        }
        // Member 1 may have been a few records behind the member that sent the snapshot.
        assertThat(cluster.member(1).node().status().firstIndex()).isLessThan(snapshotIndex + 100);
    }

    @Test
    void durabilityReportsDoNotTriggerEachOther() {
        SimCluster cluster = new SimCluster(
                simulation,
                log.under(new SharedLogEngineProvider()),
                Map.of("snapshot-catchup-entries", Long.toString(KEPT)),
                3);
        cluster.startAll();
        cluster.awaitKnownLeader();
        writeAndTrim(cluster);
        // Before the trim, the log received 30 commands and a few records per second from the leader. The upper bound
        // covers both. The lower bound shows that the log was trimmed.
        assertThat(cluster.member(1).node().status().firstIndex()).isBetween(30 - KEPT, 499L);
    }

    @Test
    void keepsLogWhileMemberCatchesUpAfterSnapshot() {
        Trimmer trimmer = trimmerAfterSnapshotAt(100);
        for (int minute = 1; minute <= 8; minute++) {
            reportDurable(trimmer, SLOW_MEMBER, 100 + 1000 * minute, minute);
            reportMajority(trimmer, 10_000 + 100 * minute, minute);
            assertThat(trimmer.trimmed()).isEqualTo(100 + 1000 * minute);
        }
    }

    @Test
    void trimsLogIfMemberKeepsFallingBehind() {
        Trimmer trimmer = trimmerAfterSnapshotAt(100);
        for (int minute = 1; minute <= 8; minute++) {
            reportDurable(trimmer, SLOW_MEMBER, 100 + 100 * minute, minute);
            reportMajority(trimmer, 10_000 + 1000 * minute, minute);
        }
        assertThat(trimmer.trimmed()).isEqualTo(18_000 - KEPT);
    }

    /**
     * Returns a trimmer that has seen a snapshot request. Its member is not the leader, so it never accesses the log.
     */
    private static Trimmer trimmerAfterSnapshotAt(long position) {
        Trimmer trimmer = new Trimmer(
                proxy(SharedLog.class, (self, method, arguments) -> {
                    throw new AssertionError("only the leader trims");
                }),
                EngineOptions.of(EngineOptions.spec().read(Map.of("snapshot-catchup-entries", "" + KEPT))));
        trimmer.wanted(SLOW_MEMBER, position, 1, 0);
        reportMajority(trimmer, 10_000, 0);
        return trimmer;
    }

    private static void reportMajority(Trimmer trimmer, long position, int minute) {
        reportDurable(trimmer, 1, position, minute);
        reportDurable(trimmer, 2, position, minute);
    }

    private static void reportDurable(Trimmer trimmer, long member, long position, int minute) {
        Membership members = new Membership(Set.of(1L, 2L, SLOW_MEMBER), Set.of(), Set.of(), Set.of(), false);
        Progress progress = new Progress(position, position, Numbering.unknown(0), members, Claim.NONE, 0, 0, 0);
        trimmer.durable(
                new LogRecord(RecordKind.DURABLE, new Writer(member, 1), 0, position),
                progress,
                false,
                Duration.ofMinutes(minute).toNanos());
    }

    /** Writes through member 1, and lets members 1 and 2 report their state as durable. Takes 30 s. */
    private void writeAndTrim(SimCluster cluster) {
        for (int i = 0; i < 30; i++) {
            cluster.proposeAndAwait(cluster.member(1), "command " + commands++);
        }
        simulation.runFor(Duration.ofSeconds(1));
        for (SimMember member : List.of(cluster.member(1), cluster.member(2))) {
            member.node().compact(member.machine().persist());
        }
        simulation.runFor(Duration.ofSeconds(29));
    }

    /** Wraps an engine so that the slow member's apply thread runs nothing after {@link #applyBlocked} is set. */
    private ConsensusProvider blockable(ConsensusProvider engine) {
        return proxy(ConsensusProvider.class, (self, method, arguments) -> {
            if (method.getName().equals("open")
                    && arguments[1] instanceof ConsensusContext context
                    && context.identity().memberId() == SLOW_MEMBER) {
                arguments[1] = new ConsensusContext(
                        blockable(context.host()),
                        context.directory(),
                        context.identity(),
                        context.bootstrap(),
                        context.stateMachine(),
                        context.peers());
            }
            return method.invoke(engine, arguments);
        });
    }

    private Host blockable(Host host) {
        return proxy(Host.class, (self, method, arguments) -> {
            Object result = method.invoke(host, arguments);
            return result instanceof Agent agent && agent.name().endsWith("shared-log-apply")
                    ? blockable(agent)
                    : result;
        });
    }

    private Agent blockable(Agent agent) {
        return proxy(Agent.class, (self, method, arguments) -> {
            for (int i = 0; i < method.getParameterCount(); i++) {
                if (arguments[i] instanceof Runnable task) {
                    arguments[i] = (Runnable) () -> {
                        if (!applyBlocked) {
                            task.run();
                        }
                    };
                }
            }
            return method.invoke(agent, arguments);
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
