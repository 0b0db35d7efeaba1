package dev.quoin.testkit.transport;

import static dev.quoin.testkit.transport.Cases.ask;
import static dev.quoin.testkit.transport.Cases.assertEchoes;
import static dev.quoin.testkit.transport.Cases.await;
import static dev.quoin.testkit.transport.Cases.someBytes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.CallListener;
import dev.quoin.api.transport.HeldRequest;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.testkit.transport.TransportClient.ClientCall;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests unary calls. */
public interface UnaryCases extends Cases {
    /** Sizes around the thresholds at which transports change their behavior. */
    List<Integer> SIZES = List.of(0, 1, 5, 4095, 4096, 4097, 16379, 16384, 65535, 65536, 300_000, 2 * 1024 * 1024);

    @Test
    default void requestAndResponseOfEverySizeArrive() throws Exception {
        TransportClient client = harness()
                .client(harness().start(new TestApi(), TransportHarness.LIMITS).address());
        for (int size : SIZES) {
            assertEchoes(client, someBytes(size));
        }
    }

    @Test
    default void aResponseMayComeFromAnyThreadAndFromAnyMemory() throws Exception {
        TestApi api = new TestApi().unary(METHOD, (call, request) -> {
            byte[] bytes = TestApi.bytes(request);
            Thread.ofPlatform().start(() -> call.complete(ByteBuffer.wrap(bytes)));
        });
        TransportClient client =
                harness().client(harness().start(api, TransportHarness.LIMITS).address());
        for (int size : SIZES) {
            assertThat(ask(client, METHOD, someBytes(size)).read()).isEqualTo(someBytes(size));
        }
    }

    @Test
    default void heldRequestStaysValidUntilItIsReleased() throws Exception {
        TestApi api = new TestApi().unary(METHOD, (call, request) -> {
            HeldRequest held = call.hold(request);
            byte[] original = TestApi.bytes(request);
            // The task runs after the handler has returned, when the original buffer is no longer valid.
            call.loop()
                    .execute(() -> Thread.ofPlatform().start(() -> {
                        byte[] bytes = held == null ? original : TestApi.bytes(held.message());
                        if (held != null) {
                            held.release();
                        }
                        call.complete(ByteBuffer.wrap(bytes));
                    }));
        });
        TransportClient client =
                harness().client(harness().start(api, TransportHarness.LIMITS).address());
        for (int size : SIZES) {
            assertThat(ask(client, METHOD, someBytes(size)).read()).isEqualTo(someBytes(size));
        }
    }

    @Test
    default void aResponseOfPartsArrivesAsOneMessage() throws Exception {
        TestApi api = new TestApi().unary(METHOD, (call, request) -> {
            call.send(parts(call, someBytes(200_000)));
            call.close(StatusCode.OK, "");
        });
        TransportClient client =
                harness().client(harness().start(api, TransportHarness.LIMITS).address());
        ClientCall call = ask(client, METHOD, new byte[0]);
        assertThat(call.read()).isEqualTo(someBytes(200_000));
        assertThat(call.outcome()).isEqualTo(OK);
    }

    @Test
    default void aResponseInPiecesArrivesAsOneMessage() throws Exception {
        byte[] message = someBytes(3_000_000);
        ChunkedSender sender = new ChunkedSender(message);
        TestApi api = new TestApi().unary(METHOD, (call, request) -> sender.answer(call));
        TransportClient client =
                harness().client(harness().start(api, TransportHarness.LIMITS).address());
        ClientCall call = ask(client, METHOD, new byte[0]);
        assertThat(call.read()).isEqualTo(message);
        assertThat(call.outcome()).isEqualTo(OK);
    }

    @Test
    default void responseInPiecesPausesAndReportsCancellation() throws Exception {
        int piece = 64 << 10;
        int pieces = 1024;
        CompletableFuture<Integer> sent = new CompletableFuture<>();
        CompletableFuture<Boolean> cancelled = new CompletableFuture<>();
        CallListener listener = new CallListener() {
            @Override
            public void onMessage(ByteBuffer message) {}

            @Override
            public void onCancel() {
                cancelled.complete(true);
            }
        };
        TestApi api = new TestApi().unary(METHOD, (call, request) -> {
            int count = 0;
            if (call.sendInPieces(pieces * piece, listener)) {
                for (; count < pieces && call.isReady(); count++) {
                    call.send(ByteBuffer.allocate(piece));
                }
            } else {
                // The transport accepts only whole messages.
                cancelled.complete(true);
            }
            sent.complete(count);
        });
        TransportClient client =
                harness().client(harness().start(api, TransportHarness.LIMITS).address());
        ClientCall call = ask(client, METHOD, new byte[0]);
        assertThat(await(sent)).as("pieces accepted before backpressure").isLessThan(pieces);
        call.cancel();
        assertThat(await(cancelled)).isTrue();
    }

    @Test
    default void aResponseThatBreaksOffIsNotTakenForWhole() throws Exception {
        TestApi api = new TestApi().unary(METHOD, (call, request) -> {
            if (call.sendInPieces(1000, message -> {})) {
                call.send(ByteBuffer.wrap(someBytes(999)));
            }
            call.fail(StatusCode.ABORTED, "as the test wants");
        });
        TransportClient client =
                harness().client(harness().start(api, TransportHarness.LIMITS).address());
        ClientCall call = ask(client, METHOD, new byte[0]);
        assertThat(call.read()).isNull();
        assertThat(call.outcome().code()).isNotEqualTo(StatusCode.OK);
        assertEchoes(client, someBytes(10));
    }

    /** Splits a message into parts of increasing size, alternating between the test's buffers and the transport's. */
    private static List<ByteBuffer> parts(Call call, byte[] message) {
        List<ByteBuffer> parts = new ArrayList<>();
        int size = 0;
        for (int at = 0; at < message.length; at += size) {
            size = Math.min(parts.size() * 97, message.length - at);
            ByteBuffer own = ByteBuffer.wrap(message, at, size);
            parts.add(parts.size() % 2 == 0 ? own : TestApi.copy(call.allocate(size), own));
        }
        return parts;
    }

    @Test
    default void allocatedMemoryHasTheSizeAskedFor() throws Exception {
        CompletableFuture<List<Integer>> sizes = new CompletableFuture<>();
        TestApi api = new TestApi().unary(METHOD, (call, request) -> {
            sizes.complete(
                    SIZES.stream().map(size -> call.allocate(size).remaining()).toList());
            call.fail(StatusCode.ABORTED, "enough");
        });
        TransportClient client =
                harness().client(harness().start(api, TransportHarness.LIMITS).address());
        assertThat(ask(client, METHOD, new byte[0]).outcome()).isEqualTo(new Outcome(StatusCode.ABORTED, "enough"));
        assertThat(await(sizes)).isEqualTo(SIZES);
    }

    @Test
    @SuppressWarnings("EnumOrdinal") // a StatusCode's ordinal is its gRPC number by contract
    default void everyErrorArrivesWithItsCodeAndText() throws Exception {
        List<String> texts =
                List.of("", "etcdserver: mvcc: required revision has been compacted", "100% of\nkey \u00fc \u20ac");
        TestApi api = new TestApi().unary(METHOD, (call, request) -> {
            StatusCode code = StatusCode.values()[request.get()];
            call.fail(code, texts.get(request.get()));
        });
        TransportClient client =
                harness().client(harness().start(api, TransportHarness.LIMITS).address());
        for (StatusCode code : StatusCode.values()) {
            for (int i = 0; i < texts.size() && code != StatusCode.OK; i++) {
                ClientCall call = ask(client, METHOD, new byte[] {(byte) code.ordinal(), (byte) i});
                assertThat(call.read()).isNull();
                assertThat(call.outcome()).isEqualTo(new Outcome(code, texts.get(i)));
            }
        }
    }

    @Test
    default void aHandlerThatThrowsFailsItsCallAlone() throws Exception {
        TestApi api = new TestApi().unary(METHOD, (call, request) -> {
            throw new IllegalStateException("as the test wants");
        });
        TransportClient client =
                harness().client(harness().start(api, TransportHarness.LIMITS).address());
        assertThat(ask(client, METHOD, new byte[0]).outcome().code()).isEqualTo(StatusCode.INTERNAL);
        assertEchoes(client, someBytes(10));
    }

    @Test
    default void aRequestAboveTheLimitIsRefusedAndTheConnectionGoesOn() throws Exception {
        TransportClient client = harness()
                .client(harness().start(new TestApi(), TransportHarness.LIMITS).address());
        int max = TransportHarness.LIMITS.maxMessageBytes();
        Outcome outcome = ask(client, TestApi.ECHO, someBytes(max + 1)).outcome();
        assertThat(outcome.code()).isEqualTo(StatusCode.RESOURCE_EXHAUSTED);
        assertThat(outcome.message()).contains("larger than max (" + (max + 1) + " vs. " + max + ")");
        assertEchoes(client, someBytes(max));
    }

    @Test
    default void anUnknownMethodIsNamed() throws Exception {
        TransportClient client = harness()
                .client(harness().start(new TestApi(), TransportHarness.LIMITS).address());
        assertThat(ask(client, "/quoin.test.Kit/Nothing", new byte[0]).outcome())
                .isEqualTo(new Outcome(StatusCode.UNIMPLEMENTED, "unknown method Nothing for service quoin.test.Kit"));
        assertThat(ask(client, "/quoin.test.None/Echo", new byte[0]).outcome())
                .isEqualTo(new Outcome(StatusCode.UNIMPLEMENTED, "unknown service quoin.test.None"));
    }

    @Test
    default void aCallTellsWhoAsksWhatUntilWhen() throws Exception {
        CompletableFuture<Call> seen = new CompletableFuture<>();
        TestApi api = new TestApi().unary(METHOD, (call, request) -> {
            seen.complete(call);
            call.complete(call.allocate(0));
        });
        TransportClient client =
                harness().client(harness().start(api, TransportHarness.LIMITS).address());
        Map<String, String> headers = Map.of("hasleader", "true", "token", "alice");
        long before = System.nanoTime();
        assertThat(ask(client, METHOD, new byte[0], headers, Duration.ofMinutes(1))
                        .outcome())
                .isEqualTo(OK);
        Call call = await(seen);
        assertThat(call.method()).isEqualTo(METHOD);
        assertThat(call.header("hasleader")).isEqualTo("true");
        assertThat(call.header("nosuchheader")).isNull();
        assertThat(call.identity().name()).isEqualTo("alice");
        assertThat(call.currentIdentity()).isEqualTo(call.identity());
        assertThat(call.remoteAddress()).matches("127\\.0\\.0\\.1:\\d+");
        assertThat(call.deadlineNanos() - before)
                .isBetween(0L, Duration.ofMinutes(2).toNanos());
    }

    @Test
    default void withoutTokenOrDeadlineThereIsNone() throws Exception {
        CompletableFuture<Call> seen = new CompletableFuture<>();
        TestApi api = new TestApi().unary(METHOD, (call, request) -> {
            seen.complete(call);
            call.complete(call.allocate(0));
        });
        TransportClient client =
                harness().client(harness().start(api, TransportHarness.LIMITS).address());
        assertThat(ask(client, METHOD, new byte[0]).outcome()).isEqualTo(OK);
        assertThat(await(seen).identity().isKnown()).isFalse();
        assertThat(await(seen).deadlineNanos()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    default void callThatIsRefusedEverywhereEndsAsUnavailable() throws Exception {
        TestApi api = new TestApi().unary(METHOD, (call, request) -> {
            call.retryElsewhere();
            call.fail(StatusCode.UNAVAILABLE, "use another member");
        });
        TransportClient client =
                harness().client(harness().start(api, TransportHarness.LIMITS).address());

        assertThat(ask(client, METHOD, someBytes(3)).outcome().code()).isEqualTo(StatusCode.UNAVAILABLE);
    }

    @Test
    default void clientThatIsSentAwayIsStillServed() throws Exception {
        TestApi api = new TestApi().unary(METHOD, (call, request) -> {
            call.preferOtherMembers();
            byte[] bytes = TestApi.bytes(request);
            call.loop().execute(() -> call.complete(ByteBuffer.wrap(bytes)));
        });
        InetSocketAddress address =
                harness().start(api, TransportHarness.LIMITS).address();
        for (int connection = 0; connection < 2; connection++) {
            assertThat(ask(harness().client(address), METHOD, someBytes(300_000))
                            .read())
                    .isEqualTo(someBytes(300_000));
        }
        // Closing the connection races with the client's reading. A new server does not delay the next attempt.
        for (int attempt = 0; attempt < 10; attempt++) {
            TransportClient client = harness()
                    .client(harness().start(api, TransportHarness.LIMITS).address());
            assertThat(ask(client, METHOD, someBytes(300_000)).read()).isEqualTo(someBytes(300_000));
        }
    }
}
