package dev.quoin.transport.grpc;

import static dev.quoin.transport.grpc.RawConnection.message;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.MethodKind;
import dev.quoin.testkit.transport.TestApi;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the output that a member queues ahead of a client is bounded, and is not held against that client. */
final class ReadAheadTest extends RawTest {
    private static final String WHOLE = "/quoin.test.Kit/Whole";
    private static final String PIECES = "/quoin.test.Kit/Pieces";
    private static final String WATCH = "/etcdserverpb.Watch/Watch";
    private static final int CHUNK = 256 << 10;
    private static final int CALLS = 20;
    private static final int INITIAL_WINDOW_SIZE = 4;

    private final AtomicLong queued = new AtomicLong();

    @ParameterizedTest
    @ValueSource(strings = {STREAM, WHOLE, PIECES, WATCH})
    void connectionWithLongResponsesServesOtherCalls(String method) throws Exception {
        config.put("max-queued-responses", "1MiB");
        stream(STREAM, MethodKind.SERVER_STREAM, CHUNK);
        stream(WATCH, MethodKind.BIDIRECTIONAL, CHUNK);
        api.unary(WHOLE, (call, request) -> call.complete(call.allocate(CHUNK)));
        api.unary(PIECES, (call, request) -> {
            call.sendInPieces(100 * CHUNK, message -> {});
            sendWhileReady(call, CHUNK);
        });
        try (RawConnection connection = openCalls(method)) {
            assertThat(connection.call(2 * CALLS + 1, TestApi.ECHO, new byte[0]).status())
                    .isEqualTo("0");
        }
    }

    /** Small chunks do not come from the pool, so its limit does not cover them. */
    @Test
    void smallChunksStayWithinTheBudget() throws Exception {
        config.put("max-large-responses", "8MiB");
        stream(STREAM, MethodKind.SERVER_STREAM, 8 << 10);
        try (RawConnection _ = openCalls(STREAM)) {
            assertThat(queued.get()).isBetween(1L << 20, 2L << 20);
        }
    }

    private RawConnection openCalls(String method) throws Exception {
        RawConnection connection = RawConnection.open(start(), INITIAL_WINDOW_SIZE, 100);
        for (int stream = 1; stream < 2 * CALLS; stream += 2) {
            connection.request(stream, 0, method).frame(RawConnection.DATA, 1, stream, message(new byte[0]));
        }
        return connection.sync().sync();
    }

    private void stream(String method, MethodKind kind, int chunkBytes) {
        api.streaming(method, kind, call -> {
            call.request(1);
            return request -> sendWhileReady(call, chunkBytes);
        });
    }

    private void sendWhileReady(Call call, int chunkBytes) {
        while (call.isReady()) {
            queued.addAndGet(chunkBytes);
            call.send(call.allocate(chunkBytes));
        }
    }
}
