package dev.quoin.benchmarks.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.quoin.benchmarks.http2.BlockingCall;
import dev.quoin.benchmarks.http2.GrpcConnection;
import dev.quoin.benchmarks.http2.GrpcConnector;
import dev.quoin.benchmarks.server.ServerHome;
import dev.quoin.benchmarks.server.ServerProcess;
import dev.quoin.benchmarks.server.ServerSpec;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseLeasesRequest;
import dev.quoin.protocol.rpc.LeaseLeasesResponse;
import dev.quoin.protocol.rpc.LeaseStatus;
import dev.quoin.protocol.rpc.PutRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks the steps that keep restored servers comparable. Requires etcd in the directory {@code QUOIN_PEER_BIN}. */
@Tag("full")
@Timeout(120)
class RestoredServerTest {
    private static final Duration POLL = Duration.ofMillis(100);

    private final GrpcConnector connector = new GrpcConnector(1);
    private ServerHome home;
    private ServerProcess process;
    private GrpcConnection connection;

    @BeforeEach
    void createHome(@TempDir Path directory) throws Exception {
        String peers = System.getenv("QUOIN_PEER_BIN");
        assumeThat(peers).as("QUOIN_PEER_BIN").isNotNull();
        home = new ServerHome(new ServerSpec("etcd", Path.of(peers, "etcd"), List.of(), false), directory, 1);
        start();
    }

    private void start() throws Exception {
        process = ServerProcess.start(home, connector);
        connection = BlockingCall.await(connector.connect(home.clients().getFirst()));
    }

    @AfterEach
    void stop() throws Exception {
        connector.close();
        if (process != null) {
            process.close();
        }
    }

    @Test
    void existingLeasesOutliveLongerLease() throws Exception {
        grant(1, 5);
        grant(2, 6);
        try (LeaseRenewals _ = new LeaseRenewals(connection)) {
            grant(3, 8);
            while (leases().contains(3L)) {
                Thread.sleep(POLL);
            }
            assertThat(leases()).containsExactlyInAnyOrder(1L, 2L);
        }
    }

    @Test
    void removesFreePages() throws Exception {
        PutRequest put = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("key"))
                .setValue(ByteString.copyFrom(new byte[100_000]))
                .build();
        for (int i = 0; i < 20; i++) {
            call(EtcdMethods.KV_PUT, put);
        }
        call(
                EtcdMethods.KV_COMPACT,
                CompactionRequest.newBuilder().setRevision(21).setPhysical(true).build());
        connection.close();
        process.close();
        start();
        Path store = home.data(0).resolve("member/snap/db");
        assertThat(Files.size(store)).isGreaterThan(2_000_000);

        SnapshotSetup.defragment(home, connector, _ -> {});

        assertThat(Files.size(store)).isLessThan(1_000_000);
    }

    private void grant(long id, long seconds) throws Exception {
        call(
                EtcdMethods.LEASE_GRANT,
                LeaseGrantRequest.newBuilder().setID(id).setTTL(seconds).build());
    }

    private List<Long> leases() throws Exception {
        ByteString response = call(EtcdMethods.LEASE_LEASES, LeaseLeasesRequest.getDefaultInstance());
        return LeaseLeasesResponse.parseFrom(response).getLeasesList().stream()
                .map(LeaseStatus::getID)
                .toList();
    }

    private ByteString call(EtcdMethods method, MessageLite request) throws Exception {
        return BlockingCall.make(connection, method, request);
    }
}
