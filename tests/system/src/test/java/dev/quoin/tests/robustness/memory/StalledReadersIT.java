package dev.quoin.tests.robustness.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.protocol.rpc.SnapshotRequest;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.ServerProgram;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that clients that hold views and stop reading neither end a member nor lock other clients out. */
@Tag("gate")
class StalledReadersIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final int KEYS = 12;
    private static final RangeRequest ALL = RangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("k"))
            .setRangeEnd(ByteString.copyFromUtf8("l"))
            .build();

    @TempDir
    Path directory;

    @Test
    void survivesMoreStalledRangesThanViews() {
        try (Node node = spec().flag("--lmdb-max-views", "16").start();
                ApiClient client = node.client();
                ApiClient stalled = node.client()) {
            fill(client);
            for (int i = 0; i < 60; i++) {
                var _ = stall(stalled, EtcdMethods.KV_RANGE, ALL, 0);
            }
            // The member has all those requests once it responds to a later one on their connection.
            put(stalled, 0);

            assertThatCode(() -> put(client, 0)).as(node::logTail).doesNotThrowAnyException();
            assertThat(client.call(EtcdMethods.KV_RANGE, ALL, RangeResponse.class)
                            .getKvsCount())
                    .isEqualTo(KEYS);
        }
    }

    /** Each download starts after another large write, so each view keeps different data on the heap. */
    @Test
    void stalledSnapshotsDoNotFillTheHeap() {
        try (Node node = spec().start();
                ApiClient client = node.client();
                ApiClient stalled = node.client()) {
            fill(client);
            assertThatCode(() -> {
                        for (int i = 0; i < 60; i++) {
                            CompletableFuture<Boolean> begun = stall(
                                    stalled, EtcdMethods.MAINTENANCE_SNAPSHOT, SnapshotRequest.getDefaultInstance(), 1);
                            // Later downloads wait for several seconds each, until stalled ones give way.
                            if (i < 12) {
                                begun.join();
                            }
                            put(client, 0);
                        }
                    })
                    .as(node::logTail)
                    .doesNotThrowAnyException();
        }
    }

    private NodeSpec spec() {
        return NodeSpec.of(ServerProgram.underTest(), directory)
                .flag("--backend", "lmdb")
                .flag("--memory", "192MiB");
    }

    private static void fill(ApiClient client) {
        for (int i = 0; i < KEYS; i++) {
            put(client, i);
        }
    }

    private static void put(ApiClient client, int number) {
        PutRequest put = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("k" + number))
                .setValue(ByteString.copyFrom(new byte[1_000_000]))
                .build();
        client.call(EtcdMethods.KV_PUT, put, Message.class);
    }

    /** Starts a call that reads at most the given number of messages. The result completes at a message or an error. */
    private static CompletableFuture<Boolean> stall(
            ApiClient client, EtcdMethods method, Message request, int messages) {
        CompletableFuture<Boolean> begun = new CompletableFuture<>();
        StreamObserver<Message> requests = client.open(method, new ClientResponseObserver<Message, Message>() {
            @Override
            public void beforeStart(ClientCallStreamObserver<Message> call) {
                call.disableAutoRequestWithInitial(messages);
            }

            @Override
            public void onNext(Message first) {
                begun.complete(true);
            }

            @Override
            public void onError(Throwable error) {
                begun.complete(false);
            }

            @Override
            public void onCompleted() {}
        });
        requests.onNext(request);
        requests.onCompleted();
        return begun.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }
}
