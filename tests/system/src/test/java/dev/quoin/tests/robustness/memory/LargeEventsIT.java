package dev.quoin.tests.robustness.memory;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.PutResponse;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import dev.quoin.protocol.rpc.WatchResponse;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.ServerProgram;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that watches that read their events get all of them, however large they are. */
@Tag("gate")
class LargeEventsIT {
    private static final int WATCHERS = Integer.getInteger("quoin.events.watchers", 60);
    private static final ByteString PREFIX = ByteString.copyFromUtf8("k");
    private static final ByteString END = ByteString.copyFromUtf8("l");

    private final List<ApiClient> clients = new ArrayList<>();

    @TempDir
    Path directory;

    @AfterEach
    void closeClients() {
        clients.forEach(ApiClient::close);
    }

    @ParameterizedTest
    @CsvSource({"1, 2300000", "16, 50000"})
    void watchersThatPauseShareTheMemoryOfTheirEvents(int keys, int bytes) {
        try (Node node = spec().flag("--max-request-bytes", "3000000").start();
                ApiClient writer = node.client()) {
            TxnRequest.Builder change = TxnRequest.newBuilder();
            for (int i = 0; i < keys; i++) {
                change.addSuccessBuilder().setRequestPut(put("k" + i, bytes));
            }
            writer.call(EtcdMethods.KV_TXN, change.build(), Message.class);
            List<Watch> watches = new ArrayList<>();
            for (int i = 0; i < WATCHERS; i++) {
                watches.add(new Watch(
                        node, WatchCreateRequest.newBuilder().setKey(PREFIX).setRangeEnd(END), 2 * keys));
            }

            writer.call(EtcdMethods.KV_TXN, change.build(), Message.class);
            writer.call(EtcdMethods.KV_TXN, change.build(), Message.class);

            for (List<Watch> half :
                    List.of(watches.subList(0, WATCHERS / 2), watches.subList(WATCHERS / 2, WATCHERS))) {
                half.forEach(Watch::resume);
                assertThat(half).as(node::logTail).extracting(Watch::result).containsOnly("complete");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"rocksdb", "lmdb"})
    void compactionRightAfterLargeDeletionEndsNoWatch(String backend) {
        int keys = 100;
        try (Node node = spec().flag("--backend", backend).start();
                ApiClient writer = node.client()) {
            for (int i = 0; i < keys; i++) {
                put(writer, "k" + i, 400_000);
            }
            WatchCreateRequest.Builder all =
                    WatchCreateRequest.newBuilder().setKey(PREFIX).setRangeEnd(END);
            List<Watch> watches = List.of(
                    new Watch(node, all.clone().setPrevKv(true).setFragment(true), keys + 1),
                    new Watch(node, all, keys + 1),
                    new Watch(node, WatchCreateRequest.newBuilder().setKey(PREFIX), 1));
            watches.forEach(Watch::resume);

            writer.call(
                    EtcdMethods.KV_DELETE_RANGE,
                    DeleteRangeRequest.newBuilder()
                            .setKey(PREFIX)
                            .setRangeEnd(END)
                            .build(),
                    Message.class);
            CompactionRequest.Builder compaction =
                    CompactionRequest.newBuilder().setRevision(put(writer, "other", 1));
            writer.call(EtcdMethods.KV_COMPACT, compaction.setPhysical(true).build(), Message.class);
            put(writer, "k", 1);

            assertThat(watches).as(node::logTail).extracting(Watch::result).containsOnly("complete");
        }
    }

    private NodeSpec spec() {
        return NodeSpec.of(ServerProgram.underTest(), directory).flag("--memory", "224MiB");
    }

    private static PutRequest put(String key, int bytes) {
        return PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFrom(new byte[bytes]))
                .build();
    }

    private static long put(ApiClient client, String key, int bytes) {
        return client.call(EtcdMethods.KV_PUT, put(key, bytes), PutResponse.class)
                .getHeader()
                .getRevision();
    }

    /** A watch on its own connection, which reads no events until it is resumed. */
    private final class Watch implements ClientResponseObserver<Message, Message> {
        private final CompletableFuture<Boolean> created = new CompletableFuture<>();
        private final CompletableFuture<String> result = new CompletableFuture<>();
        private ClientCallStreamObserver<Message> call;
        private int missingEvents;

        Watch(Node node, WatchCreateRequest.Builder request, int events) {
            missingEvents = events;
            clients.add(node.client());
            clients.getLast()
                    .open(EtcdMethods.WATCH, this)
                    .onNext(WatchRequest.newBuilder().setCreateRequest(request).build());
            created.orTimeout(1, TimeUnit.MINUTES).join();
        }

        void resume() {
            call.request(Integer.MAX_VALUE);
        }

        String result() {
            return result.completeOnTimeout("silent", 2, TimeUnit.MINUTES).join();
        }

        @Override
        public void beforeStart(ClientCallStreamObserver<Message> started) {
            call = started;
            call.disableAutoRequestWithInitial(1);
        }

        @Override
        public void onNext(Message message) {
            WatchResponse response = (WatchResponse) message;
            created.complete(true);
            missingEvents -= response.getEventsCount();
            if (response.getCanceled() || missingEvents == 0) {
                result.complete(response.getCanceled() ? response.toString() : "complete");
            }
        }

        @Override
        public void onError(Throwable error) {
            result.complete(error.toString());
        }

        @Override
        public void onCompleted() {
            result.complete("ended");
        }
    }
}
