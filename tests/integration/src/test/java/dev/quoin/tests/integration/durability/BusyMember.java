package dev.quoin.tests.integration.durability;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.embedded.QuoinServer;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.mvcc.KeyValue;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.HashKVRequest;
import dev.quoin.protocol.rpc.HashKVResponse;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.PutResponse;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.testkit.crash.JavaCommand;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.TinyStructures;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Creates the data directory of a member that has begun and discarded history generations, and reads its history. */
final class BusyMember {
    /** The backend of the members from which tools and backups read. */
    static final String BACKEND = System.getProperty("quoin.durability.backend", "rocksdb");

    /** The key that is written last. Tests may write more, so its revision marks the end of the history. */
    private static final ByteString END = ByteString.copyFromUtf8("end");

    private static final ByteString ALL = ByteString.copyFrom(new byte[1]);
    private static final int KEYS = 6;
    private static final int CHANGES_PER_ROUND = 16;
    private static final int KEPT_REVISIONS = 8;
    private static final int MAX_ROUNDS = 500;

    private final ApiClient client;
    private final Random random = new Random(1);

    private BusyMember(ApiClient client) {
        this.client = client;
    }

    /** Creates a stopped member. Knobs apply to a whole JVM, so the member runs in a child. */
    static void create(Path dataDir, String backend) throws IOException, InterruptedException {
        Process child = JavaCommand.start(
                BusyMember.class, List.of(dataDir.toString(), backend), "-Dquoin.tuning=" + TinyStructures.KNOBS);
        try {
            child.getInputStream().transferTo(OutputStream.nullOutputStream());
            assertThat(child.waitFor()).as("the child's exit code").isZero();
        } finally {
            child.destroyForcibly();
        }
    }

    public static void main(String[] arguments) {
        List<String> flags = List.of("--transport=grpc,http", "--backend=" + arguments[1]);
        try (QuoinServer member = RealFiles.start(Path.of(arguments[0]), flags);
                ApiClient client = RealFiles.connect(member)) {
            new BusyMember(client).write(RealFiles.ports(member));
        }
    }

    private void write(Ports ports) {
        long discarded = 0;
        for (int round = 0; discarded == 0; round++) {
            assertThat(round).as("rounds without a discarded generation").isLessThan(MAX_ROUNDS);
            long revision = change(CHANGES_PER_ROUND);
            discarded = TinyStructures.generations(ports);
            CompactionRequest compaction = CompactionRequest.newBuilder()
                    .setRevision(revision - KEPT_REVISIONS)
                    .setPhysical(true)
                    .build();
            client.call(EtcdMethods.KV_COMPACT, compaction, Message.class);
            discarded -= TinyStructures.generations(ports);
        }
        change(KEPT_REVISIONS);
        put(END);
        assertThat(TinyStructures.generations(ports)).isGreaterThanOrEqualTo(3);
        assertThat(TinyStructures.cacheHits(ports)).isPositive();
    }

    /** Updates keys, deletes some of them first, and returns the last revision. */
    private long change(int count) {
        long revision = 0;
        for (int i = 0; i < count; i++) {
            if (i % 6 == 0) {
                DeleteRangeRequest request =
                        DeleteRangeRequest.newBuilder().setKey(key()).build();
                client.call(EtcdMethods.KV_DELETE_RANGE, request, Message.class);
            }
            revision = put(key());
        }
        return revision;
    }

    private ByteString key() {
        return ByteString.copyFromUtf8("busy/" + random.nextInt(KEYS));
    }

    private long put(ByteString key) {
        byte[] value = new byte[100];
        random.nextBytes(value);
        PutRequest request = PutRequest.newBuilder()
                .setKey(key)
                .setValue(ByteString.copyFrom(value))
                .build();
        return client.call(EtcdMethods.KV_PUT, request, PutResponse.class)
                .getHeader()
                .getRevision();
    }

    /** Returns the keys and the hash at each retained revision of that history, or nothing if a member lacks it. */
    static List<String> history(ApiClient client) {
        List<KeyValue> end = range(client, RangeRequest.newBuilder().setKey(END));
        List<String> lines = new ArrayList<>();
        if (end.isEmpty()) {
            return lines;
        }
        long compacted = hash(client, 0).getCompactRevision();
        for (long revision = compacted + 1; revision <= end.getFirst().getModRevision(); revision++) {
            List<KeyValue> keys = range(
                    client,
                    RangeRequest.newBuilder().setKey(ALL).setRangeEnd(ALL).setRevision(revision));
            lines.add("at " + revision + ": hash " + hash(client, revision).getHash() + ", keys "
                    + keys.stream().map(key -> key.toByteString().hashCode()).toList());
        }
        return lines;
    }

    private static List<KeyValue> range(ApiClient client, RangeRequest.Builder request) {
        return client.call(EtcdMethods.KV_RANGE, request.build(), RangeResponse.class)
                .getKvsList();
    }

    private static HashKVResponse hash(ApiClient client, long revision) {
        HashKVRequest request = HashKVRequest.newBuilder().setRevision(revision).build();
        return client.call(EtcdMethods.MAINTENANCE_HASH_KV, request, HashKVResponse.class);
    }
}
