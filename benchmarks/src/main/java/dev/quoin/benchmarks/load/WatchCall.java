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
 * A call that carries all watches of one connection on a single stream, as etcd's client libraries do. Confined to the
 * connection's event loop.
 */
final class WatchCall extends GrpcCall implements WatchResponseParser.Listener {
    private static final byte[] PROGRESS = Frames.of(List.of(WatchRequest.newBuilder()
            .setProgressRequest(WatchProgressRequest.getDefaultInstance())
            .build()));

    private final GrpcConnection connection;
    private final Watching owner;
    private final ResponseMessages messages =
            new ResponseMessages((in, end) -> WatchResponseParser.read(in, end, this));

    WatchCall(GrpcConnection connection, List<? extends MessageLite> creations, Watching owner) {
        this.connection = connection;
        this.owner = owner;
        setRequest(EtcdMethods.WATCH, Frames.of(creations));
    }

    GrpcConnection connection() {
        return connection;
    }

    /** Sends a progress request, as kube-apiserver does while its readers wait for a revision. */
    void requestProgress() {
        if (isSent()) {
            setRequest(EtcdMethods.WATCH, PROGRESS);
            connection.sendMore(this);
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
    protected void onComplete(GrpcStatus status) {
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
        owner.eventSink().onEvent(connection.executor(), in, valueAt);
    }
}
