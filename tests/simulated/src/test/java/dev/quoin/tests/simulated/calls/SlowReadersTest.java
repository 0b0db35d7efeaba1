package dev.quoin.tests.simulated.calls;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.quoin.api.transport.ApiMethod;
import dev.quoin.api.transport.CallListener;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeRequest.SortTarget;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.testkit.transport.MemoryCall;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests in virtual time that clients that read slowly do not delay other reads, for each shape of a long read. */
class SlowReadersTest {
    /** A slow client reads one chunk in this time. */
    private static final Duration PACE = Duration.ofMillis(400);

    private final NodeFixture member = new NodeFixture();

    enum Shape {
        LIST(EtcdMethods.KV_RANGE, SortTarget.KEY, 100),
        STREAM(EtcdMethods.KV_RANGE_STREAM, SortTarget.KEY, 100),
        TXN(EtcdMethods.KV_TXN, SortTarget.KEY, 100),
        SORTED_LIST(EtcdMethods.KV_RANGE, SortTarget.CREATE, 20),
        SORTED_STREAM(EtcdMethods.KV_RANGE_STREAM, SortTarget.MOD, 20),
        SORTED_TXN(EtcdMethods.KV_TXN, SortTarget.VALUE, 20);

        final EtcdMethods method;
        final SortTarget order;
        /** More clients than the shape's queue has permits. */
        final int crowd;

        Shape(EtcdMethods method, SortTarget order, int crowd) {
            this.method = method;
            this.order = order;
            this.crowd = crowd;
        }

        Message request(int limit) {
            RangeRequest range = RangeRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("k"))
                    .setRangeEnd(ByteString.copyFromUtf8("l"))
                    .setSortTarget(order)
                    .setLimit(limit)
                    .build();
            return switch (method) {
                case KV_TXN ->
                    TxnRequest.newBuilder()
                            .addSuccess(RequestOp.newBuilder().setRequestRange(range))
                            .build();
                default -> range;
            };
        }
    }

    @AfterEach
    void close() {
        member.close();
    }

    @ParameterizedTest
    @EnumSource
    void longReadPassesSlowClientsWhichStillGetTheirResponses(Shape shape) throws Exception {
        fill(3000, 400);
        Message expected = fast(shape, 0).response();
        List<Client> slow = slow(shape, shape.crowd);
        Client fast = new Client(shape, 0, false);
        member.host.simulation().runFor(PACE.minusMillis(50));
        assertThat(fast.status).isEqualTo(StatusCode.OK);
        assertThat(slow).allMatch(client -> client.status == null);

        member.host
                .simulation()
                .runUntil(
                        "all reads end",
                        () -> slow.stream().allMatch(client -> client.status != null),
                        Duration.ofMinutes(5));
        for (Client client : slow) {
            assertThat(client.status).isEqualTo(StatusCode.OK);
            assertThat(client.response().equals(expected))
                    .as("the response is unchanged")
                    .isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"LIST", "STREAM", "TXN", "SORTED_LIST"})
    void shortReadPassesWhileUnreadChunksFillTheirBudget(Shape shape) {
        fill(200, 200_000);
        List<Client> slow = slow(shape, 200);
        assertThat(fast(shape, 1).status).isEqualTo(StatusCode.OK);
        assertThat(slow.stream().mapToLong(client -> client.bytes.size()).sum())
                .as("unread bytes: the budget, and one chunk for each permit")
                .isLessThan((16 << 20) + 32 * 610_000);
    }

    /** Transports bound only chunks of at least 64 KiB. */
    @ParameterizedTest
    @ValueSource(ints = {55_000, 60_000, 63_000})
    void smallChunksOfStalledClientsDoNotAddUp(int valueBytes) {
        fill(20, valueBytes);
        List<Client> stalled = Stream.generate(() -> new Client(Shape.STREAM, 0, true, Duration.ofHours(1)))
                .limit(450)
                .toList();
        member.host.simulation().runFor(Duration.ofSeconds(20));
        assertThat(stalled).noneMatch(client -> client.bytes.isEmpty());
        assertThat(stalled.stream()
                        .mapToLong(client -> client.bytes.size())
                        .filter(size -> size < 64 << 10)
                        .sum())
                .isLessThan(16 << 20);
    }

    @Test
    void canceledClientsReturnTheirShareOfTheBudget() {
        fill(300, 4000);
        for (int round = 0; round < 4; round++) {
            List<Client> slow = slow(Shape.STREAM, 500);
            assertThat(fast(Shape.STREAM, 0).status).isEqualTo(StatusCode.OK);
            slow.forEach(Client::cancel);
        }
    }

    /** Writes the keys so that their revisions and values are not in key order. */
    private void fill(int keys, int valueBytes) {
        for (int i = 0; i < keys; ) {
            TxnRequest.Builder txn = TxnRequest.newBuilder();
            for (int end = Math.min(keys, i + Math.min(100, 1_000_000 / valueBytes)); i < end; i++) {
                txn.addSuccessBuilder()
                        .setRequestPut(PutRequest.newBuilder()
                                .setKey(ByteString.copyFromUtf8("k" + i * 7 % keys))
                                .setValue(ByteString.copyFromUtf8(i + "v".repeat(valueBytes))));
            }
            member.callSuccessfully(EtcdMethods.KV_TXN, txn.build());
        }
    }

    private Client fast(Shape shape, int limit) {
        Client client = new Client(shape, limit, false);
        member.host.simulation().runFor(Duration.ofMillis(10));
        return client;
    }

    private List<Client> slow(Shape shape, int count) {
        List<Client> clients =
                Stream.generate(() -> new Client(shape, 0, true)).limit(count).toList();
        member.host.simulation().runFor(Duration.ofMillis(10));
        return clients;
    }

    /** A call on a transport that is low on memory, and so takes one chunk at a time. */
    private final class Client extends MemoryCall {
        private final Shape shape;
        private final boolean isSlow;
        private final Duration pace;
        private ByteString bytes = ByteString.EMPTY;
        private CallListener listener;
        private StatusCode status;
        private boolean isReading;
        private boolean isCancelled;

        Client(Shape shape, int limit, boolean isSlow) {
            this(shape, limit, isSlow, PACE);
        }

        Client(Shape shape, int limit, boolean isSlow, Duration pace) {
            super(shape.method.path(), member::onLoop);
            this.shape = shape;
            this.isSlow = isSlow;
            this.pace = pace;
            member.onLoop(() -> begin(ByteBuffer.wrap(shape.request(limit).toByteArray())));
        }

        private void begin(ByteBuffer request) {
            switch (member.node.api().method(method())) {
                case ApiMethod.Unary unary -> unary.handler().handle(this, request);
                case ApiMethod.Streaming streaming -> {
                    listener = streaming.handler().open(this);
                    listener.onMessage(request);
                }
            }
        }

        /** Returns the merged messages. */
        Message response() throws InvalidProtocolBufferException {
            return shape.method.response().getParserForType().parseFrom(bytes.toByteArray());
        }

        void cancel() {
            isCancelled = true;
            member.onLoop(listener::onCancel);
        }

        @Override
        protected void received(byte[] message) {
            bytes = bytes.concat(ByteString.copyFrom(message));
            if (isSlow && message.length > 1000) {
                isReading = true;
                member.loop().schedule(pace.toNanos(), () -> {
                    isReading = false;
                    listener.onReady();
                });
            }
        }

        @Override
        public boolean sendInPieces(int size, CallListener pieces) {
            listener = pieces;
            return true;
        }

        @Override
        public boolean isReady() {
            return listener != null && !isReading && !isCancelled;
        }

        @Override
        public void close(StatusCode code, String message) {
            status = status == null ? code : status;
        }

        @Override
        public void request(int messages) {
            // The only request is delivered at once.
        }

        @Override
        public boolean isCancelled() {
            return isCancelled;
        }
    }
}
