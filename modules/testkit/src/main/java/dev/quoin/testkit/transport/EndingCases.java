package dev.quoin.testkit.transport;

import static dev.quoin.testkit.transport.Cases.ask;
import static dev.quoin.testkit.transport.Cases.assertEchoes;
import static dev.quoin.testkit.transport.Cases.await;
import static dev.quoin.testkit.transport.Cases.someBytes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.MethodKind;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.testkit.transport.TransportClient.ClientCall;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests calls that end by cancellation, deadline or connection loss. */
public interface EndingCases extends StreamCases {
    /** Message sizes for which transports may allocate different kinds of buffers. */
    List<Integer> LENT = List.of(10_000, 70_000, 200_000, 1_000_000);

    @Test
    default void theHandlerLearnsOfACancelledCallAndCanSendNoMore() throws Exception {
        Sides sides = openCall(MethodKind.BIDIRECTIONAL);
        assertThat(sides.server().call.isCancelled()).isFalse();
        sides.clientCall().cancel();
        assertThat(sides.server().next()).isEqualTo(RecordingListener.CANCEL);
        assertThat(sides.server().call.isCancelled()).isTrue();
        sides.server().call.send(ByteBuffer.wrap(someBytes(100)));
        sides.server().call.close(StatusCode.OK, "");
        assertEchoes(sides.client(), someBytes(10));
        assertThat(sides.server().isQuiet()).isTrue();
    }

    @Test
    default void theHandlerLearnsOfALostConnection() throws Exception {
        Sides sides = openCall(MethodKind.BIDIRECTIONAL);
        sides.client().close();
        assertThat(sides.server().next()).isEqualTo(RecordingListener.CANCEL);
    }

    @Test
    default void aStreamEndsAtItsDeadline() throws Exception {
        CompletableFuture<RecordingListener> opened = new CompletableFuture<>();
        TestApi api = new TestApi().streaming(METHOD, MethodKind.BIDIRECTIONAL, call -> {
            RecordingListener listener = new RecordingListener(call);
            opened.complete(listener);
            return listener;
        });
        TransportClient client =
                harness().client(harness().start(api, TransportHarness.LIMITS).address());
        ClientCall call = client.call(METHOD, MethodKind.BIDIRECTIONAL, Map.of(), Duration.ofMillis(300));
        assertThat(await(opened).next()).isEqualTo(RecordingListener.CANCEL);
        assertThat(call.outcome().code()).isEqualTo(StatusCode.DEADLINE_EXCEEDED);
    }

    @Test
    default void aUnaryCallEndsAtItsDeadlineAndALateAnswerIsDropped() throws Exception {
        CompletableFuture<Call> seen = new CompletableFuture<>();
        TestApi api = new TestApi().unary(METHOD, (call, request) -> seen.complete(call));
        TransportClient client =
                harness().client(harness().start(api, TransportHarness.LIMITS).address());
        ClientCall call = ask(client, METHOD, new byte[0], Map.of(), Duration.ofMillis(300));
        assertThat(call.outcome().code()).isEqualTo(StatusCode.DEADLINE_EXCEEDED);
        Call late = await(seen);
        awaitCancelled(late);
        late.complete(late.allocate(100_000));
        assertEchoes(client, someBytes(10));
    }

    /** Waits for the server to notice that the client has ended a call, which takes a moment. */
    private static void awaitCancelled(Call call) {
        long patience = System.nanoTime() + Duration.ofSeconds(10).toNanos();
        while (!call.isCancelled() && System.nanoTime() < patience) {
            Thread.onSpinWait();
        }
        assertThat(call.isCancelled()).isTrue();
    }

    @Test
    default void nothingFollowsTheHandlersOwnEnd() throws Exception {
        Sides sides = openCall(MethodKind.BIDIRECTIONAL);
        sides.server().call.close(StatusCode.ABORTED, "first");
        sides.server().call.close(StatusCode.OK, "second");
        sides.server().call.send(ByteBuffer.wrap(someBytes(5)));
        assertThat(sides.clientCall().read()).isNull();
        assertThat(sides.clientCall().outcome()).isEqualTo(new Outcome(StatusCode.ABORTED, "first"));
        sides.client().close();
        TransportClient other = harness().client(sides.address());
        assertEchoes(other, someBytes(1));
        assertThat(sides.server().isQuiet()).isTrue();
    }

    /**
     * A buffer that a stream has allocated stays valid even if another thread ends the stream. For example, the loss of
     * the leader can end a stream while a reader thread is writing the next response into such a buffer.
     */
    @Test
    default void lentMemoryStaysTheWritersWhenAStreamIsEndedFromElsewhere() throws Exception {
        Sides sides = openCall(MethodKind.BIDIRECTIONAL);
        Call call = sides.server().call;
        List<ByteBuffer> written = written(call);
        call.loop().execute(() -> call.close(StatusCode.UNAVAILABLE, "no leader"));
        assertThat(sides.clientCall().outcome()).isEqualTo(new Outcome(StatusCode.UNAVAILABLE, "no leader"));
        assertStaysWhileOthersAsk(written, sides.client());
        call.send(written);
        assertEchoes(sides.client(), someBytes(10));
    }

    @Test
    default void lentMemoryStaysTheWritersWhenAUnaryCallIsCancelled() throws Exception {
        CompletableFuture<Call> seen = new CompletableFuture<>();
        TestApi api = new TestApi().unary(METHOD, (call, request) -> seen.complete(call));
        TransportClient client =
                harness().client(harness().start(api, TransportHarness.LIMITS).address());
        ClientCall asked = ask(client, METHOD, new byte[0]);
        Call call = await(seen);
        List<ByteBuffer> written = written(call);
        asked.cancel();
        awaitCancelled(call);
        assertStaysWhileOthersAsk(written, client);
        call.send(written);
        call.close(StatusCode.OK, "");
        assertEchoes(client, someBytes(10));
    }

    private static List<ByteBuffer> written(Call call) {
        return LENT.stream()
                .map(size -> TestApi.copy(call.allocate(size), ByteBuffer.wrap(someBytes(size))))
                .toList();
    }

    /** Checks that the buffers stay unchanged while other calls allocate buffers of the same sizes. */
    private static void assertStaysWhileOthersAsk(List<ByteBuffer> written, TransportClient client) throws Exception {
        for (int size : LENT) {
            assertEchoes(client, new byte[size]);
        }
        for (ByteBuffer buffer : written) {
            assertThat(TestApi.bytes(buffer.duplicate())).isEqualTo(someBytes(buffer.remaining()));
        }
    }
}
