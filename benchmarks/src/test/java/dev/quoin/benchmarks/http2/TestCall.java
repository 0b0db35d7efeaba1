package dev.quoin.benchmarks.http2;

import dev.quoin.protocol.method.EtcdMethods;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

/** A single-use call that records its final status. */
final class TestCall extends GrpcCall {
    final CompletableFuture<GrpcStatus> done = new CompletableFuture<>();
    boolean goesOn;
    private long bytes;

    TestCall(EtcdMethods method, int messageBytes) {
        setRequest(
                method,
                ByteBuffer.allocate(PREFIX_BYTES + messageBytes)
                        .put((byte) 0)
                        .putInt(messageBytes)
                        .array());
    }

    long bytes() {
        return bytes;
    }

    @Override
    protected boolean isOpenEnded() {
        return goesOn;
    }

    @Override
    protected void onComplete(GrpcStatus status) {
        bytes = received();
        done.complete(status);
    }
}
