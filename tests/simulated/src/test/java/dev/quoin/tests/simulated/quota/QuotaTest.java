package dev.quoin.tests.simulated.quota;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.backend.lmdb.LmdbBackendProvider;
import dev.quoin.backend.mapdb.MapdbBackendProvider;
import dev.quoin.backend.rocksdb.RocksdbBackendProvider;
import dev.quoin.core.maintenance.StoreOptions;
import dev.quoin.node.FeatureOptions;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.DefragmentRequest;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.StatusRequest;
import dev.quoin.protocol.rpc.StatusResponse;
import dev.quoin.tests.simulated.fixture.CoreUnderTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that writes over the quota are rejected until data is deleted, regardless of how the backend manages its files.
 */
class QuotaTest {
    private static final int QUOTA = 8 << 20;
    private static final int VALUE = 64 << 10;
    private static final Duration LOOK = Duration.ofMillis(300);
    private static final Duration SYNC = Duration.ofSeconds(62);
    private static final FeatureOptions OPTIONS = new FeatureOptions(
            FeatureOptions.DEFAULT.requests(),
            FeatureOptions.DEFAULT.leases(),
            FeatureOptions.DEFAULT.watch(),
            new StoreOptions(QUOTA, 10_000, 16L << 20, Duration.ofSeconds(10), Duration.ZERO),
            FeatureOptions.DEFAULT.cluster(),
            FeatureOptions.DEFAULT.corruption(),
            FeatureOptions.DEFAULT.compaction());

    private final Random random = new Random(1);
    private long revision = 1;

    static Stream<StorageBackendProvider> backends() {
        return Stream.of(new RocksdbBackendProvider(), new LmdbBackendProvider(), new MapdbBackendProvider());
    }

    @ParameterizedTest
    @MethodSource("backends")
    void countsKeys(StorageBackendProvider backend, @TempDir Path folder) throws Exception {
        stands(backend, folder, i -> "key/" + i);
    }

    @ParameterizedTest
    @MethodSource("backends")
    void countsVersionsOfOneKey(StorageBackendProvider backend, @TempDir Path folder) throws Exception {
        stands(backend, folder, i -> "key/");
    }

    @ParameterizedTest
    @MethodSource("backends")
    void statusShowsTheCountedSizeAndTheNeedToDefragment(StorageBackendProvider backend, @TempDir Path folder)
            throws Exception {
        try (CoreUnderTest node = new CoreUnderTest(backend, folder, 1, OPTIONS)) {
            byte[] compressible = new byte[VALUE];
            int taken = 0;
            while (put(node, "key/" + taken, compressible)) {
                taken++;
            }
            node.pass(SYNC);
            StatusResponse full = status(node);
            assertThat(full.getDbSizeInUse()).isGreaterThan(full.getDbSizeQuota());
            assertThat(full.getDbSize()).isEqualTo(full.getDbSizeInUse());

            empty(node);
            StatusResponse compacted = status(node);
            assertThat(compacted.getDbSize()).isBetween(2 * compacted.getDbSizeInUse(), full.getDbSize() + VALUE);

            node.call(EtcdMethods.MAINTENANCE_DEFRAGMENT, DefragmentRequest.getDefaultInstance());
            assertThat(status(node).getDbSize()).isEqualTo(compacted.getDbSizeInUse());
        }
    }

    private static StatusResponse status(CoreUnderTest node) throws Exception {
        return StatusResponse.parseFrom(node.call(EtcdMethods.MAINTENANCE_STATUS, StatusRequest.getDefaultInstance())
                .response());
    }

    private void stands(StorageBackendProvider backend, Path folder, IntFunction<String> key) throws Exception {
        try (CoreUnderTest node = new CoreUnderTest(backend, folder, 1, OPTIONS)) {
            int taken = 0;
            while (put(node, key.apply(taken))) {
                taken++;
            }
            assertThat(taken).isBetween(QUOTA / VALUE - 1, QUOTA / VALUE + 2);
            node.pass(SYNC);
            assertThat(put(node, key.apply(taken))).as("a put after a sync").isFalse();
            node.restart();
            node.pass(LOOK);
            assertThat(put(node, key.apply(taken))).as("a put after a restart").isFalse();
            assertThat(status(node).getDbSizeInUse()).isBetween((long) QUOTA, (long) QUOTA + 4 * VALUE);
            empty(node);
            assertThat(put(node, key.apply(0))).as("a put after a deletion").isTrue();
        }
    }

    private void empty(CoreUnderTest node) {
        node.call(
                EtcdMethods.KV_DELETE_RANGE,
                DeleteRangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("key/"))
                        .setRangeEnd(ByteString.copyFromUtf8("key0"))
                        .build());
        node.call(
                EtcdMethods.KV_COMPACT,
                CompactionRequest.newBuilder()
                        .setRevision(revision + 1)
                        .setPhysical(true)
                        .build());
        node.pass(LOOK.multipliedBy(4));
    }

    private boolean put(CoreUnderTest node, String key) {
        byte[] value = new byte[VALUE];
        random.nextBytes(value);
        return put(node, key, value);
    }

    private boolean put(CoreUnderTest node, String key, byte[] value) {
        boolean taken = node.call(
                        EtcdMethods.KV_PUT,
                        PutRequest.newBuilder()
                                .setKey(ByteString.copyFromUtf8(key))
                                .setValue(ByteString.copyFrom(value))
                                .build())
                .isOk();
        revision += taken ? 1 : 0;
        node.pass(LOOK);
        return taken;
    }
}
