package dev.quoin.tests.simulated.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.core.maintenance.ClockRevision;
import dev.quoin.core.membership.ClusterOptions;
import dev.quoin.core.store.RecoveryMark;
import dev.quoin.core.store.Store;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.HashKVRequest;
import dev.quoin.protocol.rpc.HashKVResponse;
import dev.quoin.protocol.rpc.PutResponse;
import dev.quoin.tests.simulated.fixture.SimulatedCluster;
import dev.quoin.tests.simulated.fixture.SimulatedCluster.Machine;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests members whose stores have the mark of a recovery. Their clocks show 2023 until a test sets them. */
class RecoveryBumpTest {
    private static final long TODAY = Instant.parse("2027-01-01T00:00:00Z").toEpochMilli();

    private final SimulatedCluster cluster = new SimulatedCluster(3, ClusterOptions.DEFAULT).start();

    @AfterEach
    void close() {
        cluster.close();
    }

    static LongStream seeds() {
        return LongStream.range(0, 8);
    }

    /** A crash can undo an applied bump in the store, so a member may replay it under the next recovery's mark. */
    @ParameterizedTest
    @MethodSource("seeds")
    void eachRecoveryRaisesTheRevisionOnceBeforeAnyWrite(long seed) throws Exception {
        SplittableRandom random = new SplittableRandom(seed);
        cluster.machines.forEach(this::setClock);
        for (long recovery = 1; recovery <= 3; recovery++) {
            cluster.run(Duration.ofSeconds(1));
            long issuable = ClockRevision.at(cluster.leader().process().clock().wallMillis());
            recover(recovery);
            List<Long> revisions = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                Machine machine = cluster.machines.get(random.nextInt(3));
                if (!machine.isRunning() || random.nextInt(4) == 0) {
                    machine.restart();
                }
                cluster.run(Duration.ofMillis(random.nextInt(700)));
                if (machine.ready) {
                    revisions.add(put(machine));
                }
            }
            cluster.machines.stream().filter(machine -> !machine.isRunning()).forEach(Machine::restart);
            cluster.awaitVoters(3);
            revisions.add(put(cluster.leader()));
            revisions.removeIf(revision -> revision == 0);

            assertThat(revisions.getFirst()).isGreaterThan(issuable);
            // A second bump would have compacted the first write.
            requireEqualHashes(revisions.getFirst());
        }
    }

    @Test
    void membersWaitUntilOneHasARightClock() throws Exception {
        recover(1);
        cluster.machines.forEach(Machine::restart);
        cluster.run(Duration.ofMinutes(1));
        assertThat(cluster.machines).allMatch(machine -> machine.isRunning() && !machine.ready);

        setClock(cluster.machines.getLast());
        cluster.awaitVoters(3);

        long revision = put(cluster.machines.getFirst());
        assertThat(revision).isGreaterThan(ClockRevision.at(TODAY));
        requireEqualHashes(revision);
    }

    private void setClock(Machine machine) {
        machine.process().skewWallClock(TODAY - machine.process().clock().wallMillis());
    }

    private void recover(long id) {
        cluster.machines.forEach(Machine::kill);
        for (Machine machine : cluster.machines) {
            try (StorageBackend state = machine.data.open()) {
                RecoveryMark.write(Store.open(state), id);
            }
        }
    }

    /** Returns 0 if the put fails. */
    private static long put(Machine machine) throws InvalidProtocolBufferException {
        var call = machine.put("key", "value");
        return call.isOk() ? PutResponse.parseFrom(call.response()).getHeader().getRevision() : 0;
    }

    private void requireEqualHashes(long revision) throws InvalidProtocolBufferException {
        cluster.run(Duration.ofSeconds(1));
        List<Integer> hashes = new ArrayList<>();
        for (Machine machine : cluster.machines) {
            var call = machine.call(
                    EtcdMethods.MAINTENANCE_HASH_KV,
                    HashKVRequest.newBuilder().setRevision(revision).build());
            assertThat(call.text()).isEmpty();
            hashes.add(HashKVResponse.parseFrom(call.response()).getHash());
        }
        assertThat(hashes).containsOnly(hashes.getFirst());
    }
}
