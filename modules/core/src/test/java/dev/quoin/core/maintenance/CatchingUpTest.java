package dev.quoin.core.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.host.Agent;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.support.HeapAccounts;
import dev.quoin.core.read.ConfirmedReads;
import dev.quoin.core.read.LinearizableReads;
import dev.quoin.testkit.host.SimHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A restarted member is reported as caught up only when it can serve new clients. */
class CatchingUpTest {
    private static final long ELECTION = Duration.ofSeconds(1).toNanos();

    /** The apply backlog above which the engine refuses proposals. */
    private static final long MAX_GAP = 5000;

    private final SimHost host = SimHost.alone(1);
    private final Agent agent = host.startAgent("upkeep", 64, () -> {});
    private final LaggingLog log = new LaggingLog(host);
    private final List<Long> gaps = new ArrayList<>();
    private final LinearizableReads reads =
            new LinearizableReads(log, new ConfirmedReads(0), host, 7 * ELECTION, 1 << 20, HeapAccounts.unlimited());
    private final CatchUpDetector catchingUp =
            new CatchUpDetector(log, reads, agent, host.clock(), ELECTION, () -> gaps.add(log.gap()));

    @Test
    void upToDateMemberCatchesUpAfterFirstBarrier() {
        log.put(10);
        log.applyAtOnce();
        run(Duration.ofMillis(50));
        assertThat(gaps).containsExactly(0L);
        assertThat(log.barriers()).isEqualTo(1);
    }

    @Test
    void waitsForEntriesCommittedDuringSnapshotTransfer() {
        log.put(10);
        poll();
        // The snapshot transfer takes 10 seconds, and the snapshot's index is above the first barrier's read index.
        host.simulation().runFor(Duration.ofMillis(500));
        long snapshot = log.put(1000);
        log.putEvery(Duration.ofMillis(1), 1);
        run(Duration.ofSeconds(10));
        assertThat(gaps).isEmpty();
        log.install(snapshot);
        host.simulation().runFor(Duration.ofMillis(20));
        assertThat(log.onResponse()).isEqualTo(1);
        assertThat(log.gap()).isGreaterThan(MAX_GAP);
        log.applyEvery(Duration.ofMillis(1), 5);
        run(Duration.ofSeconds(20));
        assertThat(gaps).hasSize(1);
        assertThat(gaps.getFirst()).isLessThanOrEqualTo(CatchUpDetector.MAX_APPLY_BACKLOG);
    }

    @Test
    void memberWithGrowingBacklogNeverCatchesUp() {
        log.put(5000);
        log.putEvery(Duration.ofMillis(1), 2);
        log.applyEvery(Duration.ofMillis(1), 1);
        run(Duration.ofSeconds(30));
        assertThat(gaps).isEmpty();
    }

    @Test
    void retriesFailedBarrier() {
        log.refuse(new ClusterException(Reason.TIMEOUT, "no answer"));
        run(Duration.ofMillis(50));
        assertThat(gaps).isEmpty();
        log.refuse(null);
        run(Duration.ofMillis(50));
        assertThat(gaps).hasSize(1);
    }

    @Test
    void startsNoBarrierWithoutLeader() {
        log.leaderId(0);
        run(Duration.ofSeconds(1));
        assertThat(log.barriers()).isZero();
    }

    /** Polls every 2 ms, as {@link PeriodicMaintenance} does until the member has caught up. */
    private void run(Duration span) {
        for (long i = 0; i < span.toMillis(); i += 2) {
            poll();
            host.simulation().runFor(Duration.ofMillis(2));
        }
    }

    private void poll() {
        agent.offer(() -> catchingUp.poll(() -> false));
    }
}
