package dev.quoin.core.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreTxn;
import dev.quoin.core.store.StoreView;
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
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the leader's lease timers while other threads use the leases or the store. */
class LessorTest {
    private final SimHost host = SimHost.alone(1);
    private final Store store = store();
    private final Lessor lessor = new Lessor(host, store, Duration.ofSeconds(1));
    private final LeaseWrites writes = new LeaseWrites(lessor, 1);
    private final List<Long> proposedRevocations = new ArrayList<>();

    @BeforeEach
    void lead() {
        lessor.proposeThrough(new RecordingProposals());
        lessor.leading(true);
    }

    @Test
    @Tag("full")
    @Tag("gate")
    void listsLeasesWhileTheyAreRenewed() {
        int leases = 10_000;
        StoreTxn txn = store.begin();
        for (int id = 1; id <= leases; id++) {
            writes.grant(txn, id, 3600);
        }
        commit(txn);
        Random random = new Random(1);
        CompletableFuture<Void> lists = CompletableFuture.runAsync(() -> {
            for (int i = 0; i < 100; i++) {
                try (StoreView view = store.openView()) {
                    assertThat(Lessor.list(view, lessor)).hasSize(leases);
                }
            }
        });
        while (!lists.isDone()) {
            host.simulation().runFor(Duration.ofNanos(100));
            lessor.renew(1 + random.nextInt(leases), ttl -> {}, error -> {});
        }
        lists.join();
    }

    @Test
    void expiresLeasesOfReplacedStore() {
        runSeconds(1);
        StoreTxn txn = store.begin();
        LeaseTable.put(txn.tables(), new LeaseTable.Row(7, 2, 0));
        commit(txn);
        lessor.storeReplaced();
        runSeconds(4);
        assertThat(proposedRevocations).containsExactly(7L);
    }

    @Test
    void repeatsRefusedBarrierAndIgnoresBarrierOfEarlierElection() {
        List<Runnable> passes = new ArrayList<>();
        List<Consumer<EtcdError>> refusals = new ArrayList<>();
        lessor.catchUpThrough((passed, refused) -> {
            passes.add(passed);
            refusals.add(refused);
        });
        grant(7, 60);
        for (int election = 0; election < 2; election++) {
            lessor.leading(false);
            lessor.leading(true);
        }
        passes.getFirst().run();
        refusals.getLast().accept(EtcdError.TIMEOUT);
        runSeconds(1);
        assertThat(lessor.knows(7)).isFalse();
        assertThat(passes).hasSize(3);
        passes.getLast().run();
        runSeconds(1);
        assertThat(lessor.knows(7)).isTrue();
    }

    @Test
    void keepsOtherLeasesDuringSlowRevocation() {
        grant(7, 60);
        grant(8, 5);
        StoreTxn txn = store.begin();
        lessor.applying();
        writes.revoke(txn, 7);
        // Renewals that need the apply thread cannot complete meanwhile.
        runSeconds(20);
        commit(txn);
        runSeconds(1);
        List<Object> responses = new ArrayList<>();
        lessor.renew(8, responses::add, responses::add);
        assertThat(responses).containsExactly(5L);
        assertThat(proposedRevocations).isEmpty();
        runSeconds(6);
        assertThat(proposedRevocations).containsExactly(8L);
    }

    @Test
    void proposesSlowRevocationOnce() {
        grant(7, 2);
        runSeconds(3);
        StoreTxn txn = store.begin();
        lessor.applying();
        writes.revoke(txn, 7);
        runSeconds(20);
        commit(txn);
        runSeconds(5);
        assertThat(proposedRevocations).containsExactly(7L);
    }

    @Test
    void expiresRemainingLeaseAfterManyOthersAreRevoked() {
        int leases = 2 * Tuning.DEFAULT.leaseBatch();
        StoreTxn grants = store.begin();
        for (int id = 1; id <= leases; id++) {
            writes.grant(grants, id, id == 1 ? 5 : 3600);
        }
        commit(grants);
        StoreTxn revocations = store.begin();
        for (int id = 2; id <= leases; id++) {
            writes.revoke(revocations, id);
            revocations.endRequest();
        }
        commit(revocations);
        runSeconds(7);
        assertThat(proposedRevocations).containsExactly(1L);
    }

    /** Alternately grants and revokes each ID up to 5 times, with every possible division into batches. */
    @Test
    void expiresReusedIdByItsLastGrantInAnyBatching() {
        runSeconds(1);
        List<Long> granted = new ArrayList<>();
        long id = 0;
        for (int steps = 1; steps <= 5; steps++) {
            for (int batchEnds = 0; batchEnds < 1 << (steps - 1); batchEnds++) {
                id++;
                StoreTxn txn = store.begin();
                for (int step = 0; step < steps; step++) {
                    if (step % 2 == 0) {
                        writes.grant(txn, id, step == steps - 1 ? 10 : 2);
                    } else {
                        writes.revoke(txn, id);
                    }
                    txn.endRequest();
                    if ((batchEnds >> step & 1) == 1) {
                        commit(txn);
                        txn = store.begin();
                    }
                }
                commit(txn);
                if (steps % 2 == 1) {
                    granted.add(id);
                }
            }
        }

        assertThat(lessor.count()).isEqualTo(granted.size());
        runSeconds(9);
        assertThat(proposedRevocations).isEmpty();
        runSeconds(2);
        assertThat(proposedRevocations).containsExactlyInAnyOrderElementsOf(granted);
    }

    @Test
    void doesNotTimeLeaseThatIsRevokedDuringItsTakeOver() {
        grant(1, 60);
        PrimaryLessor[] primary = new PrimaryLessor[1];
        // The lessor asks for the extension after it has read the lease, and before it times the lease.
        LongUnaryOperator revokes = id -> {
            StoreTxn txn = store.begin();
            writes.revoke(txn, id);
            commit(txn);
            primary[0].revoked(id);
            return 0;
        };
        primary[0] = new PrimaryLessor(
                new LeaseClock(host.clock()),
                store,
                new RecordingProposals(),
                host.startAgent("take-over", 16, () -> {}),
                revokes,
                new LeaseCounts());

        primary[0].begin();
        assertThat(primary[0].find(1)).isNull();

        grant(2, 60);
        assertThat(primary[0].find(2)).isNull();
    }

    private void grant(long id, long ttl) {
        StoreTxn txn = store.begin();
        writes.grant(txn, id, ttl);
        commit(txn);
    }

    private void runSeconds(long seconds) {
        host.simulation().runFor(Duration.ofSeconds(seconds));
    }

    private void commit(StoreTxn txn) {
        txn.endRequest();
        store.commit(txn, store.backend().appliedIndex() + 1);
        lessor.committed();
    }

    private static Store store() {
        MemoryBackendProvider provider = new MemoryBackendProvider();
        return Store.open(provider.open(
                provider.configSpec().read(Map.of()), new StorageBackendContext(Path.of("data"), Tables.ALL)));
    }

    /** Records revocations without applying them. */
    private final class RecordingProposals implements LeaseProposals {
        @Override
        public void revoke(List<Expired> leases) {
            leases.forEach(lease -> proposedRevocations.add(lease.id()));
        }

        @Override
        public void checkpoint(LeaseCheckpointRequest request, Consumer<@Nullable EtcdError> done) {
            throw new AssertionError("no test runs long enough for a checkpoint");
        }
    }
}
