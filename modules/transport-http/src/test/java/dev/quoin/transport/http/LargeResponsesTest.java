package dev.quoin.transport.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.sun.management.ThreadMXBean;
import dev.quoin.api.transport.MethodKind;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.protocol.rpc.AuthUserListResponse;
import dev.quoin.protocol.rpc.SnapshotResponse;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests that large responses are converted to JSON off the event loop. */
final class LargeResponsesTest extends HttpTest {

    @Test
    void eventLoopDoesNotConvertLargeResponse() throws Exception {
        byte[] users = AuthUserListResponse.newBuilder()
                .addAllUsers(Collections.nCopies(200_000, "some-user"))
                .build()
                .toByteArray();
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        CompletableFuture<Long> allocatedOnLoop = new CompletableFuture<>();
        api.unary("/etcdserverpb.Auth/UserList", (call, request) -> {
            long before = threads.getCurrentThreadAllocatedBytes();
            call.complete(ByteBuffer.wrap(users));
            allocatedOnLoop.complete(threads.getCurrentThreadAllocatedBytes() - before);
        });
        start();

        assertThat(post("/v3/auth/user/list", "{}").body().split("some-user")).hasSize(200_001);
        assertThat(allocatedOnLoop.get()).isLessThan(users.length);
    }

    @Test
    void largeAndSmallResponsesOfStreamKeepTheirOrder() throws Exception {
        api.streaming("/etcdserverpb.Maintenance/Snapshot", MethodKind.SERVER_STREAM, call -> {
            for (int i = 1; i <= 6; i++) {
                call.send(ByteBuffer.wrap(SnapshotResponse.newBuilder()
                        .setRemainingBytes(i)
                        .setBlob(ByteString.copyFrom(new byte[i % 2 * 200_000]))
                        .build()
                        .toByteArray()));
            }
            call.close(StatusCode.OK, "");
            return message -> {};
        });
        start();

        List<String> lines =
                post("/v3/maintenance/snapshot", "{}").body().lines().toList();

        assertThat(lines).hasSize(6);
        for (int i = 1; i <= 6; i++) {
            assertThat(lines.get(i - 1)).startsWith("{\"result\":{\"remaining_bytes\":\"" + i + "\"");
        }
    }
}
