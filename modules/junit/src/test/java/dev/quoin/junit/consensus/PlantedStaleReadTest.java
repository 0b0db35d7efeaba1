package dev.quoin.junit.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.consensus.ConsensusContext;
import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.consensus.ConsensusProvider;
import dev.quoin.api.peer.Completion;
import dev.quoin.server.host.ThreadHost;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the kit on an engine that takes no thread, clock or file from its member's host. */
@Tag("full")
class PlantedStaleReadTest {
    @Test
    void passesWithoutFault() {
        assertThatCode(kit("")::laggingMemberServesNoStaleRead).doesNotThrowAnyException();
    }

    @Test
    void findsEachWayToReadStaleData() {
        for (String method : List.of("readBarrier", "readIndex", "isReadSafeNow")) {
            assertThatThrownBy(kit(method)::laggingMemberServesNoStaleRead)
                    .hasMessageStartingWith("stale read: " + method);
        }
    }

    @Test
    void findsLeaderThatReadsWithoutQuorum() {
        assertThatThrownBy(kit("readBarrier")::partitionedLeaderServesNothing)
                .message()
                .containsAnyOf("a read without a quorum succeeded", "stale read");
    }

    @Test
    void findsLeaderThatDoesNotWaitForItsStateMachine() {
        assertThatThrownBy(kit(PlantedStaleReadTest::skipApplyOnLeader)::laggingMemberServesNoStaleRead)
                .hasMessageStartingWith("stale read: readBarrier");
    }

    @Test
    void findsLeaderThatSkipsBarrierWithoutQuorum() {
        assertThatThrownBy(kit("isReadSafeNow")::partitionedLeaderServesNothing)
                .hasMessageContaining("isReadSafeNow allowed a read without a quorum");
    }

    @Test
    void failureListsFaultsMembersLogAndThreads() {
        assertThatThrownBy(kit("isReadSafeNow")::partitionedLeaderServesNothing)
                .satisfies(failure -> assertThat(failure.getSuppressed()[0].getMessage())
                        .containsSubsequence(
                                "Faults:",
                                " PARTITION ",
                                "Members:",
                                "RUNNING",
                                "Last log lines:",
                                "the kit injects PARTITION",
                                "Threads:",
                                "partitionedLeaderServesNothing"));
    }

    private static RealTimeConformance kit(String faultyMethod) {
        return kit(node -> plant(node, faultyMethod));
    }

    private static RealTimeConformance kit(UnaryOperator<ConsensusNode> fault) {
        return new RaftInRealTimeTest() {
            @Override
            protected ConsensusProvider provider() {
                return Interceptor.wrap(ConsensusProvider.class, super.provider(), (method, arguments, call) -> {
                    if (!method.equals("open")) {
                        return call.proceed();
                    }
                    ConsensusContext given = (ConsensusContext) arguments[1];
                    arguments[1] = new ConsensusContext(
                            new ThreadHost(),
                            given.directory(),
                            given.identity(),
                            given.bootstrap(),
                            given.stateMachine(),
                            given.peers());
                    return fault.apply((ConsensusNode) call.proceed());
                });
            }
        };
    }

    /** Completes a leader's barrier with its read index. The fault stays if the stall makes the leader step down. */
    @SuppressWarnings("unchecked")
    private static ConsensusNode skipApplyOnLeader(ConsensusNode node) {
        AtomicBoolean hasLed = new AtomicBoolean();
        return Interceptor.wrap(ConsensusNode.class, node, (method, arguments, call) -> {
            hasLed.compareAndSet(false, node.status().leader());
            if (!method.equals("readBarrier") || !hasLed.get()) {
                return call.proceed();
            }
            node.readIndex((Completion<Long>) arguments[0]);
            return true;
        });
    }

    /** Makes one method trust the local state. */
    @SuppressWarnings("unchecked")
    private static ConsensusNode plant(ConsensusNode node, String faultyMethod) {
        return Interceptor.wrap(ConsensusNode.class, node, (method, arguments, call) -> {
            if (!method.equals(faultyMethod)) {
                return call.proceed();
            }
            if (arguments != null) {
                ((Completion<Long>) arguments[0]).done(node.status().appliedIndex());
            }
            return true;
        });
    }
}
