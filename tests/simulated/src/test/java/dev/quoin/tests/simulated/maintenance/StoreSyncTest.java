package dev.quoin.tests.simulated.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.backend.rocksdb.RocksdbBackendProvider;
import dev.quoin.control.corruption.CorruptionOptions;
import dev.quoin.core.lease.LeaseOptions;
import dev.quoin.core.maintenance.CompactionOptions;
import dev.quoin.core.maintenance.StoreOptions;
import dev.quoin.core.membership.ClusterOptions;
import dev.quoin.core.rpc.RequestOptions;
import dev.quoin.core.watch.WatchOptions;
import dev.quoin.node.FeatureOptions;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.tests.simulated.fixture.CoreUnderTest;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the limit on the entries between two syncs of the store, in virtual time. */
class StoreSyncTest {
    private static final int LIMIT = 1000;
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

    private static void put(CoreUnderTest node, int count) {
        PutRequest put =
                PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();
        for (int i = 0; i < count; i++) {
            assertThat(node.call(EtcdMethods.KV_PUT, put).isOk()).isTrue();
        }
    }
}
