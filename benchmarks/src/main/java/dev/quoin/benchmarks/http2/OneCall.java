package dev.quoin.benchmarks.http2;

import com.google.protobuf.MessageLite;
import dev.quoin.protocol.method.EtcdMethods;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

/** A single call on its own connection, separate from the load. */
public final class OneCall extends GrpcCall {
    private final CompletableFuture<GrpcStatus> done = new CompletableFuture<>();

    private OneCall(EtcdMethods method, MessageLite request) {
        setRequest(method, frame(request));
    }

    static byte[] frame(MessageLite request) {
        byte[] message = request.toByteArray();
        return ByteBuffer.allocate(PREFIX_BYTES + message.length)
                .put((byte) 0)
                .putInt(message.length)
                .put(message)
                .array();
    }

    /** Makes the call. The future completes with its status, or exceptionally if connecting fails. */
    public static CompletableFuture<GrpcStatus> make(
            GrpcConnector connector, InetSocketAddress address, EtcdMethods method, MessageLite request) {
        return connector.connect(address).thenCompose(connection -> {
            OneCall call = new OneCall(method, request);
            connection.executor().execute(() -> {
                connection.start(call);
                connection.flush();
            });
            return call.done.whenComplete((status, error) -> connection.close());
        });
    }

    @Override
    protected void onComplete(GrpcStatus status) {
        done.complete(status);
    }
}
