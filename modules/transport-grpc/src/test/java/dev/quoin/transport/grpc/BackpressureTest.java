package dev.quoin.transport.grpc;

import static dev.quoin.transport.grpc.RawConnection.DATA;
import static dev.quoin.transport.grpc.RawConnection.END_STREAM;
import static dev.quoin.transport.grpc.RawConnection.RST_STREAM;
import static dev.quoin.transport.grpc.RawConnection.SETTINGS;
import static dev.quoin.transport.grpc.RawConnection.WINDOW_UPDATE;
import static dev.quoin.transport.grpc.RawConnection.message;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.HeldRequest;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.testkit.transport.TestApi;
import dev.quoin.transport.grpc.RawConnection.Frame;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that the server applies backpressure, instead of refusing requests, if the member cannot process them yet. */
final class BackpressureTest extends RawTest {

    private static final String WRITE = "/quoin.test.Kit/Write";
    private static final int NARROW_WINDOW = 8192;
    private static final int FRAME = 16_384;

    /** A request size above the port's grant limit, and below the threshold at which reading pauses. */
    private static final int LARGE = 200_000;

    private final BlockingQueue<Held> held = new LinkedBlockingQueue<>();

    private record Held(Call call, HeldRequest request) {
        void complete() {
            request.release();
            call.complete(ByteBuffer.allocate(0));
        }
    }

    @BeforeEach
    void holdWrites() {
        config.put("max-held-requests-in-all", "1MiB");
        api.unary(WRITE, (call, request) -> {
            HeldRequest kept = call.hold(request);
            if (kept == null) {
                call.fail(StatusCode.RESOURCE_EXHAUSTED, "not held");
            } else {
                held.add(new Held(call, kept));
            }
        });
    }

    @Test
    void largeRequestWaitsForItsWindowWhileSmallCallsAndPingsGoOn() throws Exception {
        try (RawConnection connection = open(start())) {
            byte[] request = message(new byte[LARGE]);
            send(connection.request(1, 0, WRITE), 1, request, 0, request.length);
            Held first = nextHeld();

            send(connection.request(3, 0, WRITE), 3, request, 0, NARROW_WINDOW);
            assertThat(connection.await(SETTINGS).number(2)).isEqualTo(NARROW_WINDOW);
            assertThat(connection.sync().call(5, TestApi.ECHO, new byte[3]).status())
                    .isEqualTo("0");

            first.complete();
            assertThat(awaitWindow(connection, 3)).isGreaterThanOrEqualTo(request.length - NARROW_WINDOW);
            send(connection, 3, request, NARROW_WINDOW, request.length);
            nextHeld().complete();
            assertThat(connection.response(3).status()).isEqualTo("0");
        }
    }

    @Test
    void windowsAreRestoredAfterTheWaitingRequestIsCancelled() throws Exception {
        try (RawConnection connection = open(start())) {
            byte[] request = message(new byte[LARGE]);
            send(connection.request(1, 0, WRITE), 1, request, 0, request.length);
            Held first = nextHeld();
            send(connection.request(3, 0, WRITE), 3, request, 0, NARROW_WINDOW);
            connection.await(SETTINGS);

            connection.number(RST_STREAM, 0, 3, 8);
            assertThat(connection.await(SETTINGS).number(2)).isEqualTo(1 << 20);

            first.complete();
            send(connection.request(5, 0, WRITE), 5, request, 0, NARROW_WINDOW);
            assertThat(awaitWindow(connection, 5)).isPositive();
        }
    }

    @Test
    void stalledClientDoesNotBlockOthers() throws Exception {
        InetSocketAddress address = start();
        try (RawConnection stalled = open(address);
                RawConnection other = open(address)) {
            byte[] request = message(new byte[LARGE]);
            send(stalled.request(1, 0, WRITE), 1, request, 0, FRAME);
            awaitWindow(stalled, 1);

            send(other.request(1, 0, WRITE), 1, request, 0, NARROW_WINDOW);

            assertThat(awaitWindow(other, 1)).isPositive();
        }
    }

    @Test
    void heldRequestOutlivesItsConnection() throws Exception {
        byte[] content = {1, 2, 3};
        Held request;
        try (RawConnection connection = open(start())) {
            connection.request(1, 0, WRITE).frame(DATA, END_STREAM, 1, message(content));
            request = nextHeld();
            connection.number(RST_STREAM, 0, 1, 8).sync();
        }
        assertThat(request.call().isCancelled()).isTrue();
        assertThat(request.request().message()).isEqualTo(ByteBuffer.wrap(content));
        request.complete();
    }

    @Test
    void smallRequestsStayInTheSocketWhenMemoryIsScarce() throws Exception {
        int count = 1000;
        try (RawConnection connection = open(start())) {
            FutureTask<Void> sending = new FutureTask<>(() -> {
                for (int i = 0; i < count; i++) {
                    int stream = 2 * i + 1;
                    connection.request(stream, 0, WRITE).frame(DATA, END_STREAM, stream, message(new byte[3000]));
                }
                return null;
            });
            Thread.ofPlatform().start(sending);
            // Keep enough requests held that the connection is paused again and again.
            Held[] window = new Held[100];
            for (int i = 0; i < count; i++) {
                if (i >= window.length) {
                    window[i % window.length].complete();
                }
                window[i % window.length] = nextHeld();
                int inMemory = Math.min(i + 1, window.length) + held.size();
                assertThat(inMemory).as("requests in memory").isLessThan(200);
            }
            sending.get();
            Arrays.stream(window).forEach(Held::complete);
        }
    }

    private static RawConnection open(InetSocketAddress address) throws IOException {
        RawConnection connection = RawConnection.open(address);
        connection.await(SETTINGS);
        return connection;
    }

    private Held nextHeld() throws InterruptedException {
        return Objects.requireNonNull(held.poll(30, TimeUnit.SECONDS), "no request arrived");
    }

    private static int awaitWindow(RawConnection connection, int stream) throws IOException {
        Frame update = connection.await(WINDOW_UPDATE);
        while (update.stream() != stream) {
            update = connection.await(WINDOW_UPDATE);
        }
        return update.number(0);
    }

    private static void send(RawConnection connection, int stream, byte[] bytes, int from, int to) throws IOException {
        for (int at = from; at < to; at += FRAME) {
            int end = Math.min(at + FRAME, to);
            connection.frame(DATA, end == bytes.length ? END_STREAM : 0, stream, Arrays.copyOfRange(bytes, at, end));
        }
    }
}
