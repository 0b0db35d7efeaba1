package dev.quoin.tests.simulated.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.backend.rocksdb.RocksdbBackendProvider;
import dev.quoin.control.corruption.CorruptionOptions;
import dev.quoin.core.audit.AuditHook;
import dev.quoin.core.lease.LeaseOptions;
import dev.quoin.core.maintenance.CompactionOptions;
import dev.quoin.core.maintenance.StoreOptions;
import dev.quoin.core.membership.ClusterOptions;
import dev.quoin.core.rpc.RequestOptions;
import dev.quoin.core.watch.WatchOptions;
import dev.quoin.node.FeatureOptions;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.testkit.host.SimHost;
import dev.quoin.tests.simulated.fixture.CoreUnderTest;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import dev.quoin.tests.simulated.fixture.WatchedBackend;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when the store is synced, in virtual time. */
class StoreSyncTest {
    private static final int LIMIT = 1000;
    private static final PutRequest PUT =
            PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();
    private static final FeatureOptions OPTIONS = new FeatureOptions(
            RequestOptions.DEFAULT,
            LeaseOptions.DEFAULT,
            WatchOptions.DEFAULT,
            new StoreOptions(0, LIMIT, 16L << 20, Duration.ofSeconds(10), Duration.ZERO),
            ClusterOptions.DEFAULT,
            CorruptionOptions.DEFAULT,
            CompactionOptions.OFF);

    @ParameterizedTest
    @CsvSource({"1000, 1000", "5000, 0"})
    void burstPostponesSyncUpToFiveTimesTheLimit(int burst, long postponed, @TempDir Path folder) {
        try (CoreUnderTest node = new CoreUnderTest(new RocksdbBackendProvider(), folder, 1, OPTIONS)) {
            put(node, LIMIT);
            node.runUntil("the first sync", () -> node.unsyncedEntries() == 0);

            put(node, burst);
            node.pass(Duration.ofMillis(900));
            assertThat(node.unsyncedEntries()).isEqualTo(postponed);

            node.pass(Duration.ofSeconds(1));
            assertThat(node.unsyncedEntries()).isZero();
        }
    }

    @Test
    void acceptsWritesAgainAfterFullBackendHasSyncedItself() {
        AtomicBoolean full = new AtomicBoolean(true);
        StorageBackend backend = NodeFixture.emptyBackend();
        Runnable failIfFull = () -> {
            if (full.get()) {
                throw new StorageException(StorageException.Kind.FULL, "No space left on device");
            }
        };
        NodeFixture.SimulatedHome home = new NodeFixture.SimulatedHome(
                SimHost.alone(1), () -> new WatchedBackend(backend, () -> {}, () -> {}, failIfFull), null);
        try (NodeFixture node = new NodeFixture(OPTIONS, AuditHook.NONE, home)) {
            node.callSuccessfully(EtcdMethods.KV_PUT, PUT);
            node.host.simulation().runFor(Duration.ofMinutes(2));
            assertThat(node.call(EtcdMethods.KV_PUT, PUT).text()).contains("space exceeded");

            // RocksDB does this when a commit has waited for space.
            full.set(false);
            backend.sync();

            node.host.simulation().runFor(Duration.ofSeconds(30));
            assertThat(node.call(EtcdMethods.KV_PUT, PUT).status()).isEqualTo(StatusCode.OK);
        }
    }

    /** After a power loss, an entry that was applied during a sync exists only in the log. */
    @Test
    void keepsLogEntriesThatAreAppliedDuringSync() {
        StorageBackend backend = NodeFixture.emptyBackend();
        Queue<Runnable> duringSync = new ArrayDeque<>();
        StorageBackend slow = (StorageBackend) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {StorageBackend.class}, (_, method, arguments) -> {
                    Object result = method.invoke(backend, arguments);
                    if (method.getName().equals("sync") && !duringSync.isEmpty()) {
                        duringSync.remove().run();
                    }
                    return result;
                });
        NodeFixture.SimulatedHome home = new NodeFixture.SimulatedHome(SimHost.alone(1), () -> slow, null);
        try (NodeFixture node = new NodeFixture(OPTIONS, AuditHook.NONE, home)) {
            node.callSuccessfully(EtcdMethods.KV_PUT, PUT);
            duringSync.add(
                    () -> node.log().apply(InternalRaftRequest.newBuilder().setPut(PUT)));

            node.host.simulation().runUntil("a sync", duringSync::isEmpty, Duration.ofMinutes(2));
            assertThat(node.log().compacted).isEqualTo(backend.durableIndex()).isLessThan(backend.appliedIndex());

            node.host.simulation().runFor(Duration.ofMinutes(2));
            assertThat(node.log().compacted).isEqualTo(backend.appliedIndex());
        }
    }

    private static void put(CoreUnderTest node, int count) {
        for (int i = 0; i < count; i++) {
            assertThat(node.call(EtcdMethods.KV_PUT, PUT).isOk()).isTrue();
        }
    }
}
