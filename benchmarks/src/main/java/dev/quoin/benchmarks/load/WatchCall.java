package dev.quoin.benchmarks.load;

import com.google.protobuf.MessageLite;
import dev.quoin.benchmarks.http2.GrpcCall;
import dev.quoin.benchmarks.http2.GrpcConnection;
import dev.quoin.benchmarks.http2.GrpcStatus;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.WatchProgressRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import io.netty.buffer.ByteBuf;
import java.util.List;

/**
 * The watches of one connection, sharing one stream as in client libraries. Confined to the connection's event loop.
 */
final class WatchCall extends GrpcCall implements WatchAnswer.Listener {
    private static final byte[] PROGRESS = Frames.of(List.of(WatchRequest.newBuilder()
            .setProgressRequest(WatchProgressRequest.getDefaultInstance())
            .build()));

    private final GrpcConnection connection;
    private final Watching owner;
    private final AnswerMessages messages = new AnswerMessages((in, end) -> WatchAnswer.read(in, end, this));

    WatchCall(GrpcConnection connection, List<? extends MessageLite> creations, Watching owner) {
        this.connection = connection;
        this.owner = owner;
        ask(EtcdMethods.WATCH, Frames.of(creations));
    }

    GrpcConnection connection() {
        return connection;
    }

    /** Sends a progress request, as kube-apiserver does while its readers wait for a revision. */
    void askProgress() {
        if (isSent()) {
            ask(EtcdMethods.WATCH, PROGRESS);
            connection.askMore(this);
            connection.flush();
        }
    }

    @Override
    protected boolean isOpenEnded() {
        return true;
    }

    @Override
    protected void read(ByteBuf data) {
        messages.read(data);
    }

    @Override
    protected void answered(GrpcStatus status) {
        owner.failed("a watch stream ended with status " + status.code() + ": " + status.message());
    }

    @Override
    public void created() {
        owner.created();
    }

    @Override
    public void canceled() {
        owner.failed("the server ended a watch");
    }

    @Override
    public void event(ByteBuf in, int valueAt, int length) {
        owner.audience().told(connection.executor(), in, valueAt);
    }
}
