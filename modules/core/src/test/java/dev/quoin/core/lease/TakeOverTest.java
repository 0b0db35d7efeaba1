package dev.quoin.core.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.host.Agent;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreTxn;
import dev.quoin.core.store.Tables;
import dev.quoin.core.tuning.Tuning;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.rpc.LeaseCheckpointRequest;
import dev.quoin.testkit.host.SimHost;
import dev.quoin.testkit.storage.memory.MemoryBackendProvider;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A new leader takes over 1 million leases in bounded steps, serves writes in between, and does not expire them all at
 * once.
 */
@Tag("full")
@Tag("gate")
class TakeOverTest {
    private static final int MANY = 1_000_000;
    private static final long TTL = 60;
    private static final Duration ELECTION = Duration.ofSeconds(1);

    private final SimHost host = SimHost.alone(1);
    private final Store store = store();
    private final Revocations revocations = new Revocations();
    private final Lessor lessor = new Lessor(host, store, ELECTION);
    private final LeaseWrites writes = new LeaseWrites(lessor, 1);

    @BeforeEach
    void connect() {
        lessor.proposeThrough(revocations);
    }

    @Test
    void servesWritesBetweenTakeOverSteps() {
        grant(MANY, TTL);
        List<Integer> writtenAt = new ArrayList<>();
        Agent apply = host.startAgent("apply", 64, () -> {});
        lessor.leading(true);
        write(apply, writtenAt);
        int[] before = {0};
        host.simulation()
                .runUntil(
                        "all taken over",
                        () -> {
                            // This check runs after every task. A task either runs one take-over step or grants one
                            // lease, so it adds at most one batch of leases.
                            assertThat(lessor.count() - before[0]).isBetween(0, Tuning.DEFAULT.leaseBatch());
                            before[0] = lessor.count();
                            return lessor.count() >= MANY;
                        },
                        Duration.ofSeconds(10));
        assertThat(writtenAt.stream().distinct()).hasSizeGreaterThan(MANY / Tuning.DEFAULT.leaseBatch() / 4);
    }

    @Test
    void limitsRevocationRateAfterTakeOver() {
        grant(MANY, TTL);
        lessor.leading(true);
        host.simulation().runFor(Duration.ofSeconds(TTL));
        assertThat(revocations.count).isZero();
        int seconds = 20;
        for (int second = 0; second < seconds; second++) {
            int before = revocations.count;
            host.simulation().runFor(Duration.ofSeconds(1));
            assertThat(revocations.count - before).isLessThanOrEqualTo(ExpirySpreader.FEW);
        }
        assertThat(revocations.count)
                .isBetween((seconds - 2) * ExpirySpreader.MAX_PER_SECOND, seconds * ExpirySpreader.FEW);
    }

    @Test
    void takeOverExtendsLeasesByElectionTimeout() {
        grant(1, TTL);
        lessor.leading(true);
        host.simulation().runFor(Duration.ofSeconds(TTL));
        assertThat(lessor.secondsLeft(1)).isEqualTo(1);
        assertThat(revocations.count).isZero();
        // A lease that this leader grants gets no extension.
        apply(txn -> writes.grant(txn, 2, TTL));
        assertThat(lessor.secondsLeft(2)).isEqualTo(TTL);
        host.simulation().runFor(Duration.ofSeconds(2));
        assertThat(revocations.count).isEqualTo(1);
    }

    @Test
    void renewedLeasesOutliveOriginalExpiry() {
        int leases = 20_000;
        grant(leases, TTL);
        lessor.leading(true);
        host.simulation().runFor(Duration.ofSeconds(TTL - 1));
        for (int id = 1; id <= leases; id++) {
            lessor.renew(
                    id,
                    ttl -> assertThat(ttl).isEqualTo(TTL),
                    error -> assertThat(error).isNull());
        }
        host.simulation().runFor(Duration.ofSeconds(TTL - 2));
        assertThat(revocations.count).isZero();
        host.simulation().runFor(Duration.ofSeconds(3));
        assertThat(revocations.count).isPositive();
    }

    @Test
    void expiresLeaseGrantedDuringTakeOver() {
        StoreTxn txn = store.begin();
        writes.grant(txn, 1, TTL);
        txn.endRequest();
        // The grant is not committed yet, so the take-over does not find the lease in the store.
        lessor.leading(true);
        host.simulation().runFor(Duration.ofSeconds(1));
        store.commit(txn, store.backend().appliedIndex() + 1);
        lessor.committed();
        host.simulation().runFor(Duration.ofSeconds(TTL + 1));
        assertThat(revocations.count).isEqualTo(1);
    }

    @Test
    void formerLeaderFreesItsLeases() {
        grant(1000, TTL);
        Agent agent = host.startAgent("former", 64, () -> {});
        PrimaryLessor former =
                new PrimaryLessor(new LeaseClock(host.clock()), store, revocations, agent, id -> 0, new LeaseCounts());
        agent.offer(former::begin);
        host.simulation().runFor(ELECTION);
        assertThat(former.count()).isEqualTo(1000);
        former.end();
        host.simulation().runFor(Duration.ofMillis(1));
        assertThat(former.count()).isZero();
    }

    /** Grants leases one at a time on the apply thread, interleaved with the take-over. */
    private void write(Agent apply, List<Integer> writtenAt) {
        apply.schedule(0, () -> {
            if (lessor.count() < MANY) {
                writtenAt.add(lessor.count());
                apply(txn -> writes.grant(txn, MANY + writtenAt.size(), TTL));
                write(apply, writtenAt);
            }
        });
    }

    private void grant(int leases, long ttl) {
        apply(txn -> {
            for (int id = 1; id <= leases; id++) {
                writes.grant(txn, id, ttl);
            }
        });
    }

    private void apply(Consumer<StoreTxn> request) {
        StoreTxn txn = store.begin();
        request.accept(txn);
        txn.endRequest();
        store.commit(txn, store.backend().appliedIndex() + 1);
        lessor.committed();
    }

    private static Store store() {
        MemoryBackendProvider provider = new MemoryBackendProvider();
        return Store.open(provider.open(
                provider.configSpec().read(Map.of()), new StorageBackendContext(Path.of("data"), Tables.ALL)));
    }

    /** Applies revocations immediately, and counts them. */
    private final class Revocations implements LeaseProposals {
        private int count;

        @Override
        public void revoke(List<Expired> leases) {
            for (Expired lease : leases) {
                if (lease.stillExpired().getAsBoolean()) {
                    count++;
                    apply(txn -> writes.revoke(txn, lease.id()));
                }
            }
        }

        @Override
        public void checkpoint(LeaseCheckpointRequest request, Consumer<@Nullable EtcdError> done) {
            throw new AssertionError("leases this short are not checkpointed");
        }
    }
}
