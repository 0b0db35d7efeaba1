package dev.quoin.tests.simulated.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.backend.mapdb.MapdbBackendProvider;
import dev.quoin.backend.rocksdb.RocksdbBackendProvider;
import dev.quoin.control.corruption.CorruptionOptions;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.core.store.Tables;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AlarmMember;
import dev.quoin.protocol.rpc.AlarmRequest;
import dev.quoin.protocol.rpc.AlarmRequest.AlarmAction;
import dev.quoin.protocol.rpc.AlarmResponse;
import dev.quoin.protocol.rpc.AlarmType;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.HashKVRequest;
import dev.quoin.protocol.rpc.HashKVResponse;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.tests.simulated.fixture.SimulatedCluster;
import dev.quoin.tests.simulated.fixture.SimulatedCluster.Machine;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Corrupts a row in the store of a stopped member. Checks that the corruption is detected at the next compaction, and
 * that only the corrupt member stops.
 */
class CorruptionTest {
    private static final Duration CHECKED = Duration.ofMinutes(3);
    private static final String CORRUPT = "etcdserver: corrupt cluster";

    @TempDir
    private Path folder;

    @Test
    void corruptMemberStopsAndATieBlocksWrites() throws Exception {
        try (SimulatedCluster cluster = start(new MapdbBackendProvider())) {
            Machine asked = cluster.machines.get(0);
            for (int i = 0; i < 20; i++) {
                assertThat(asked.call(EtcdMethods.KV_PUT, put("key" + i, "value"))
                                .isOk())
                        .isTrue();
            }
            compact(asked, 10);
            cluster.run(CHECKED);
            assertThat(alarms(asked)).isEmpty();

            Machine altered = cluster.machines.get(2);
            cluster.run(Duration.ofSeconds(15));
            altered.stop();
            alter(altered, "key3");
            altered.restart();
            altered.awaitReady();
            compact(asked, 15);
            cluster.run(CHECKED);
            assertStopped(altered);
            assertThat(asked.call(EtcdMethods.KV_PUT, put("still", "")).isOk()).isTrue();

            // The two remaining members then differ, and neither has a majority.
            Machine second = cluster.machines.get(1);
            second.stop();
            alter(second, "key4");
            second.restart();
            second.awaitReady();
            compact(asked, 17);
            cluster.run(CHECKED);
            assertThat(alarms(asked))
                    .extracting(AlarmMember::getAlarm, AlarmMember::getMemberID)
                    .containsExactly(tuple(AlarmType.CORRUPT, 0L));
            assertRefusesWrites(asked);
            assertRefusesWrites(second);
            AlarmRequest disarm = AlarmRequest.newBuilder()
                    .setAction(AlarmAction.DEACTIVATE)
                    .setAlarm(AlarmType.CORRUPT)
                    .build();
            assertThat(asked.call(EtcdMethods.MAINTENANCE_ALARM, disarm).isOk()).isTrue();
            assertThat(asked.call(EtcdMethods.KV_PUT, put("again", "")).isOk()).isTrue();
        }
    }

    @Test
    @Tag("full")
    void largeStoreIsNotHashedAtCompactionAndStillChecked() throws Exception {
        try (SimulatedCluster cluster = start(new RocksdbBackendProvider())) {
            Machine asked = cluster.machines.get(0);
            for (int i = 0; i < 40; i++) {
                assertThat(asked.call(EtcdMethods.KV_PUT, put("key" + i, "value".repeat(200_000)))
                                .isOk())
                        .isTrue();
            }
            cluster.run(Duration.ofSeconds(15));
            compact(asked, 10);
            cluster.run(CHECKED);
            assertThat(alarms(asked)).isEmpty();
            // A hash that the compaction had computed would report the compacted revision from before it.
            RecordedCall hash = asked.call(
                    EtcdMethods.MAINTENANCE_HASH_KV,
                    HashKVRequest.newBuilder().setRevision(10).build());
            assertThat(HashKVResponse.parseFrom(hash.messages().getFirst()).getCompactRevision())
                    .isEqualTo(10);

            Machine altered = cluster.machines.get(2);
            altered.stop();
            alter(altered, "key3");
            altered.restart();
            altered.awaitReady();
            compact(asked, 15);
            cluster.run(CHECKED);
            assertStopped(altered);
            assertThat(alarms(asked)).isEmpty();
        }
    }

    private SimulatedCluster start(StorageBackendProvider backend) {
        SimulatedCluster cluster = SimulatedCluster.startOn(backend, folder);
        cluster.checks = new CorruptionOptions(Duration.ofMinutes(1), Duration.ZERO);
        cluster.machines.forEach(Machine::stop);
        cluster.machines.forEach(Machine::restart);
        cluster.awaitVoters(3);
        return cluster;
    }

    private static void assertStopped(Machine member) {
        assertThat(member.divergence).contains("has diverged");
        assertThat(member.isRunning()).isFalse();
        assertThat(member.data.isDiverged()).isTrue();
    }

    private static void assertRefusesWrites(Machine member) {
        RangeRequest range = RangeRequest.newBuilder().setKey(utf8("key1")).build();
        assertThat(member.call(EtcdMethods.KV_RANGE, range).isOk()).isTrue();
        assertThat(member.call(EtcdMethods.KV_PUT, put("new", "")).text()).isEqualTo(CORRUPT);
        assertThat(member.call(
                                EtcdMethods.KV_DELETE_RANGE,
                                DeleteRangeRequest.newBuilder()
                                        .setKey(utf8("key1"))
                                        .build())
                        .text())
                .isEqualTo(CORRUPT);
        assertThat(member.call(
                                EtcdMethods.LEASE_GRANT,
                                LeaseGrantRequest.newBuilder().setTTL(60).build())
                        .text())
                .isEqualTo(CORRUPT);
        assertThat(member.call(
                                EtcdMethods.KV_COMPACT,
                                CompactionRequest.newBuilder().setRevision(18).build())
                        .text())
                .isEqualTo(CORRUPT);
    }

    /** Changes one letter of a key's stored value. */
    private static void alter(Machine member, String key) {
        byte[] name = key.getBytes(StandardCharsets.UTF_8);
        try (StorageBackend store = member.data.open();
                WriteTxn txn = store.begin()) {
            ByteBuffer row = Objects.requireNonNull(txn.get(Tables.HEAD, name));
            byte[] record = new byte[row.remaining()];
            row.get(row.position(), record);
            int at = new String(record, StandardCharsets.ISO_8859_1).indexOf("value");
            record[at] ^= 1;
            txn.put(Tables.HEAD, name, record);
            txn.commit(store.appliedIndex());
            store.sync();
        }
    }

    private static void compact(Machine member, long revision) {
        CompactionRequest request =
                CompactionRequest.newBuilder().setRevision(revision).build();
        assertThat(member.call(EtcdMethods.KV_COMPACT, request).isOk()).isTrue();
    }

    private static List<AlarmMember> alarms(Machine member) throws InvalidProtocolBufferException {
        AlarmRequest request =
                AlarmRequest.newBuilder().setAction(AlarmAction.GET).build();
        RecordedCall call = member.call(EtcdMethods.MAINTENANCE_ALARM, request);
        return AlarmResponse.parseFrom(call.messages().getFirst()).getAlarmsList();
    }

    private static PutRequest put(String key, String value) {
        return PutRequest.newBuilder().setKey(utf8(key)).setValue(utf8(value)).build();
    }

    private static ByteString utf8(String text) {
        return ByteString.copyFromUtf8(text);
    }
}
