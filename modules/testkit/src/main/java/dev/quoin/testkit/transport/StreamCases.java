package dev.quoin.testkit.transport;

import static dev.quoin.testkit.transport.Cases.await;
import static dev.quoin.testkit.transport.Cases.someBytes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.MethodKind;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.testkit.transport.TransportClient.ClientCall;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests streaming calls. */
public interface StreamCases extends Cases {
    /** Starts a server that records the events of {@link #METHOD}, calls that method, and returns both sides. */
    default Sides openCall(MethodKind kind) throws Exception {
        CompletableFuture<RecordingListener> opened = new CompletableFuture<>();
        TestApi api = new TestApi().streaming(METHOD, kind, call -> {
            RecordingListener listener = new RecordingListener(call);
            opened.complete(listener);
            return listener;
        });
        InetSocketAddress address =
                harness().start(api, TransportHarness.LIMITS).address();
        TransportClient client = harness().client(address);
        ClientCall call = client.call(METHOD, kind, Map.of(), null);
        if (kind == MethodKind.SERVER_STREAM) {
            call.send(new byte[] {1});
            call.halfClose();
        }
        return new Sides(address, client, call, await(opened));
    }

    /**
     * The two sides of a call.
     *
     * @param address the server's address
     * @param clientCall the client's side
     * @param server the handler's side
     */
    record Sides(InetSocketAddress address, TransportClient client, ClientCall clientCall, RecordingListener server) {}

    @Test
    default void messagesGoBothWaysInOrder() throws Exception {
        Sides sides = openCall(MethodKind.BIDIRECTIONAL);
        sides.server().call.request(100);
        for (int i = 0; i < 100; i++) {
            sides.clientCall().send(someBytes(i * 13));
            assertThat(sides.server().next()).isEqualTo(someBytes(i * 13));
            sides.server().call.send(ByteBuffer.wrap(someBytes(i * 17)));
            assertThat(sides.clientCall().read()).isEqualTo(someBytes(i * 17));
        }
        sides.clientCall().halfClose();
        assertThat(sides.server().next()).isEqualTo(RecordingListener.HALF_CLOSE);
        sides.server().call.close(StatusCode.OK, "");
        assertThat(sides.clientCall().outcome()).isEqualTo(OK);
    }

    /** The core opens a deferred stream in a task of the event loop, and has no listener until that task returns. */
    @Test
    default void bufferedMessageIsNotDeliveredInsideRequest() throws Exception {
        Sides sides = openCall(MethodKind.BIDIRECTIONAL);
        RecordingListener server = sides.server();
        sides.clientCall().send(someBytes(3));
        // After a later call on the same connection, the server has received the message.
        ClientCall later = sides.client().call(METHOD + "Unknown", MethodKind.BIDIRECTIONAL, Map.of(), null);
        later.halfClose();
        later.outcome();

        CompletableFuture<Boolean> waited = new CompletableFuture<>();
        server.call.loop().execute(() -> {
            server.call.request(1);
            waited.complete(server.isEmpty());
        });

        assertThat(await(waited))
                .as("the listener is not called inside request()")
                .isTrue();
        assertThat(server.next()).isEqualTo(someBytes(3));
    }

    @Test
    default void largeMessageArrivesWholeBetweenOtherMessages() throws Exception {
        Sides sides = openCall(MethodKind.BIDIRECTIONAL);
        Call call = sides.server().call;
        byte[] message = someBytes(300_000);
        call.send(ByteBuffer.wrap(someBytes(3)));
        boolean isPreviewed = call.previewLargeMessage(message.length);
        if (isPreviewed) {
            call.send(ByteBuffer.wrap(message));
        }
        if (call.beginLargeMessage(message.length)) {
            call.send(ByteBuffer.wrap(message, 0, 10));
            call.send(List.of(ByteBuffer.wrap(message, 10, 99_990), ByteBuffer.wrap(message, 100_000, 100_000)));
            call.send(TestApi.copy(call.allocate(100_000), ByteBuffer.wrap(message, 200_000, 100_000)));
        } else {
            assertThat(isPreviewed)
                    .as("a preview of a message that is then refused")
                    .isFalse();
            call.send(ByteBuffer.wrap(message));
        }
        call.send(ByteBuffer.wrap(someBytes(5)));
        call.close(StatusCode.OK, "");
        assertThat(sides.clientCall().read()).isEqualTo(someBytes(3));
        assertThat(sides.clientCall().read()).isEqualTo(message);
        assertThat(sides.clientCall().read()).isEqualTo(someBytes(5));
        assertThat(sides.clientCall().outcome()).isEqualTo(OK);
    }

    @Test
    default void incompleteLargeMessageEndsTheCallWithAnError() throws Exception {
        Sides sides = openCall(MethodKind.BIDIRECTIONAL);
        Call call = sides.server().call;
        if (call.beginLargeMessage(1000)) {
            call.send(ByteBuffer.wrap(someBytes(999)));
        }
        call.fail(StatusCode.ABORTED, "as the test wants");
        assertThat(sides.clientCall().read()).isNull();
        assertThat(sides.clientCall().outcome().code()).isNotEqualTo(StatusCode.OK);
    }

    @Test
    default void manyMessagesInARowKeepTheirOrder() throws Exception {
        Sides sides = openCall(MethodKind.BIDIRECTIONAL);
        int[] sizes = {0, 5, 300, 4_000, 5_000, 300, 20_000, 1};
        for (int i = 0; i < 400; i++) {
            sides.server().call.send(ByteBuffer.wrap(someBytes(sizes[i % sizes.length] + i)));
        }
        sides.server().call.close(StatusCode.OK, "");
        for (int i = 0; i < 400; i++) {
            assertThat(sides.clientCall().read()).isEqualTo(someBytes(sizes[i % sizes.length] + i));
        }
        assertThat(sides.clientCall().outcome()).isEqualTo(OK);
    }

    @Test
    default void aServerStreamDeliversAllBeforeItsEnd() throws Exception {
        Sides sides = openCall(MethodKind.SERVER_STREAM);
        sides.server().call.request(1);
        assertThat(sides.server().next()).isEqualTo(new byte[] {1});
        assertThat(sides.server().next()).isEqualTo(RecordingListener.HALF_CLOSE);
        for (int i = 0; i < 20; i++) {
            sides.server().call.send(List.of(ByteBuffer.wrap(someBytes(50_000)), ByteBuffer.wrap(new byte[] {(byte) i
            })));
        }
        sides.server().call.close(StatusCode.DATA_LOSS, "and then this");
        for (int i = 0; i < 20; i++) {
            byte[] message = sides.clientCall().read();
            assertThat(message).hasSize(50_001).endsWith((byte) i);
        }
        assertThat(sides.clientCall().read()).isNull();
        assertThat(sides.clientCall().outcome()).isEqualTo(new Outcome(StatusCode.DATA_LOSS, "and then this"));
    }

    @Test
    default void aClientStreamGetsOneAnswer() throws Exception {
        Sides sides = openCall(MethodKind.CLIENT_STREAM);
        sides.server().call.request(3);
        for (int i = 0; i < 3; i++) {
            sides.clientCall().send(someBytes(i));
        }
        sides.clientCall().halfClose();
        for (int i = 0; i < 3; i++) {
            assertThat(sides.server().next()).isEqualTo(someBytes(i));
        }
        assertThat(sides.server().next()).isEqualTo(RecordingListener.HALF_CLOSE);
        sides.server().call.complete(ByteBuffer.wrap(someBytes(9)));
        assertThat(sides.clientCall().read()).isEqualTo(someBytes(9));
        assertThat(sides.clientCall().outcome()).isEqualTo(OK);
    }

    @Test
    default void aStreamWithoutMessagesMayEndInAnyWay() throws Exception {
        Sides sides = openCall(MethodKind.BIDIRECTIONAL);
        sides.clientCall().halfClose();
        assertThat(sides.server().next()).isEqualTo(RecordingListener.HALF_CLOSE);
        sides.server().call.close(StatusCode.OK, "");
        assertThat(sides.clientCall().read()).isNull();
        assertThat(sides.clientCall().outcome()).isEqualTo(OK);
    }

    @Test
    default void theServerMayEndACallWhileTheClientStillSends() throws Exception {
        Sides sides = openCall(MethodKind.BIDIRECTIONAL);
        sides.clientCall().send(someBytes(100));
        sides.server().call.close(StatusCode.PERMISSION_DENIED, "no more");
        assertThat(sides.clientCall().outcome()).isEqualTo(new Outcome(StatusCode.PERMISSION_DENIED, "no more"));
        Cases.assertEchoes(sides.client(), someBytes(3));
    }

    @Test
    default void tasksRunOnTheLoopThatCalls() throws Exception {
        Sides sides = openCall(MethodKind.BIDIRECTIONAL);
        CompletableFuture<Thread> first = new CompletableFuture<>();
        CompletableFuture<Thread> second = new CompletableFuture<>();
        sides.server().call.loop().execute(() -> first.complete(Thread.currentThread()));
        sides.server().call.loop().execute(() -> second.complete(Thread.currentThread()));
        assertThat(await(first)).isSameAs(await(second)).isNotSameAs(Thread.currentThread());
    }
}
