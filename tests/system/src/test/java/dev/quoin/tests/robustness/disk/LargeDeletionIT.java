package dev.quoin.tests.robustness.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.DeleteRangeResponse;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseRevokeRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.ServerProgram;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests deletions that need more disk space than is free. Only root can create the volume. */
class LargeDeletionIT {
    private static final int MEGABYTES = 120;
    private static final long LEASE = 7;
    private static final int VALUE_BYTES = 100_000;
    private static final int KEYS_PER_PART = 35;

    @TempDir
    Path directory;

    static List<String> backends() {
        return List.of(System.getProperty("quoin.full.backends", "rocksdb").split(","));
    }

    @ParameterizedTest
    @MethodSource("backends")
    void refusesDeletionThatDoesNotFitAndAcceptsItsParts(String backend) {
        Optional<SmallDisk> mounted = SmallDisk.mount(directory.resolve("disk"), MEGABYTES);
        Assumptions.assumeTrue(mounted.isPresent(), SmallDisk.NOT_ALLOWED);
        try (SmallDisk disk = mounted.get();
                Node node = NodeSpec.of(
                                ServerProgram.underTest(), disk.directory().resolve("data"))
                        .flag("--wal-dir", directory.resolve("log").toString())
                        .flag("--backend", backend)
                        .flag("--memory", "192MiB")
                        .start();
                ApiClient client = node.client()) {
            int keys = fill(client);
            DeleteRangeRequest all = range(0, keys);
            TxnRequest inner = TxnRequest.newBuilder()
                    .addSuccess(RequestOp.newBuilder().setRequestDeleteRange(all))
                    .build();
            TxnRequest nested = TxnRequest.newBuilder()
                    .addSuccess(RequestOp.newBuilder().setRequestTxn(inner))
                    .build();

            assertRefused(client, EtcdMethods.KV_DELETE_RANGE, all);
            assertRefused(client, EtcdMethods.KV_TXN, nested);
            assertRefused(
                    client,
                    EtcdMethods.LEASE_REVOKE,
                    LeaseRevokeRequest.newBuilder().setID(LEASE).build());

            assertThat(deleteInParts(client, keys)).isEqualTo(keys);
            client.call(
                    EtcdMethods.LEASE_REVOKE,
                    LeaseRevokeRequest.newBuilder().setID(LEASE).build(),
                    Message.class);
        }
    }

    /** Puts keys until the volume is full, and returns their number. */
    private static int fill(ApiClient client) {
        client.call(
                EtcdMethods.LEASE_GRANT,
                LeaseGrantRequest.newBuilder().setID(LEASE).setTTL(3_600).build(),
                Message.class);
        Random random = new Random(1);
        byte[] value = new byte[VALUE_BYTES];
        for (int keys = 0; ; keys++) {
            random.nextBytes(value);
            PutRequest put = PutRequest.newBuilder()
                    .setKey(key(keys))
                    .setValue(ByteString.copyFrom(value))
                    .setLease(LEASE)
                    .build();
            try {
                client.call(EtcdMethods.KV_PUT, put, Message.class);
            } catch (StatusRuntimeException e) {
                assertThat(e).hasMessageContaining("database space exceeded");
                return keys;
            }
        }
    }

    private static void assertRefused(ApiClient client, EtcdMethods method, Message request) {
        assertThatThrownBy(() -> client.call(method, request, Message.class))
                .hasMessageContaining("database space exceeded")
                .hasMessageContaining("delete fewer keys at a time");
    }

    private static long deleteInParts(ApiClient client, int keys) {
        long deleted = 0;
        for (int from = 0; from < keys; from += KEYS_PER_PART) {
            DeleteRangeResponse part = client.call(
                    EtcdMethods.KV_DELETE_RANGE, range(from, from + KEYS_PER_PART), DeleteRangeResponse.class);
            deleted += part.getDeleted();
            CompactionRequest compaction = CompactionRequest.newBuilder()
                    .setRevision(part.getHeader().getRevision())
                    .setPhysical(true)
                    .build();
            client.call(EtcdMethods.KV_COMPACT, compaction, Message.class);
        }
        return deleted;
    }

    private static DeleteRangeRequest range(int from, int to) {
        return DeleteRangeRequest.newBuilder()
                .setKey(key(from))
                .setRangeEnd(key(to))
                .build();
    }

    private static ByteString key(int number) {
        return ByteString.copyFromUtf8("%06d".formatted(number));
    }
}
