package dev.quoin.tests.simulated.repair;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.backend.mapdb.MapdbBackendProvider;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.HashKVRequest;
import dev.quoin.protocol.rpc.HashKVResponse;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.tests.simulated.fixture.SimulatedCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the members' hashes agree regardless of which members use etcd's peer protocol, even when members switch
 * protocols during the run.
 */
class EtcdLanguageTest {
    private static final int ROUNDS = 6;

    @TempDir
    private Path folder;

    @Test
    void membersAgreeWithEitherPeerProtocol() throws Exception {
        try (SimulatedCluster cluster = SimulatedCluster.startOn(new MapdbBackendProvider(), folder)) {
            for (int round = 0; round < ROUNDS; round++) {
                for (int i = 0; i < cluster.machines.size(); i++) {
                    cluster.network.speakAsEtcd(
                            cluster.machines.get(i).id(),
                            round < ROUNDS - 1 && (round + i) % cluster.machines.size() == 0);
                }
                for (int i = 0; i < cluster.machines.size(); i++) {
                    PutRequest put = PutRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8("key" + i))
                            .setValue(ByteString.copyFromUtf8("round" + round))
                            .build();
                    assertThat(cluster.machines
                                    .get(i)
                                    .call(EtcdMethods.KV_PUT, put)
                                    .text())
                            .isEmpty();
                }
                CompactionRequest compaction =
                        CompactionRequest.newBuilder().setRevision(2L + round).build();
                assertThat(cluster.machines
                                .get(round % cluster.machines.size())
                                .call(EtcdMethods.KV_COMPACT, compaction)
                                .isOk())
                        .isTrue();
                cluster.run(Duration.ofSeconds(5));
                assertThat(hashes(cluster)).as("round %d", round).hasSize(1);
            }
        }
    }

    private static Set<Integer> hashes(SimulatedCluster cluster) throws Exception {
        Set<Integer> hashes = new HashSet<>();
        for (int i = 0; i < cluster.machines.size(); i++) {
            RecordedCall call =
                    cluster.machines.get(i).call(EtcdMethods.MAINTENANCE_HASH_KV, HashKVRequest.getDefaultInstance());
            assertThat(call.isOk()).isTrue();
            hashes.add(HashKVResponse.parseFrom(call.messages().getFirst()).getHash());
        }
        return hashes;
    }
}
