package dev.quoin.benchmarks.load;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.benchmarks.http2.GrpcCall;
import dev.quoin.benchmarks.http2.GrpcConnection;
import dev.quoin.benchmarks.http2.GrpcStatus;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseKeepAliveRequest;
import dev.quoin.protocol.rpc.LeaseKeepAliveResponse;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.SplittableRandom;

/** Grants a lease and renews it repeatedly on one stream, as client libraries do. */
final class LeaseKeeper extends GrpcCall implements Client {
    private static final int TTL_SECONDS = 600;
    private static final int NOT_FOUND = 5;

    private final GrpcConnection connection;
    private final Phase phase;
    private final Tally tally;
    private final long lease;
    private final byte[] keepAlive;
    private final ResponseMessages messages = new ResponseMessages(this::kept);
    private boolean streaming;
    private long startedNanos;

    /** Chooses the lease ID on the client, so that the keep-alive request is encoded only once. */
    private LeaseKeeper(GrpcConnection connection, Phase phase, Tally tally, long seed) {
        this.connection = connection;
        this.phase = phase;
        this.tally = tally;
        lease = new SplittableRandom(seed).nextLong(1, Long.MAX_VALUE);
        keepAlive = Frames.of(
                List.of(LeaseKeepAliveRequest.newBuilder().setID(lease).build()));
    }

    static Client of(GrpcConnection connection, Phase phase, Tally tally, int number, long seed) {
        return new LeaseKeeper(connection, phase, tally, seed);
    }

    @Override
    public void next(long now) {
        if (!streaming) {
            setRequest(
                    EtcdMethods.LEASE_GRANT,
                    Frames.of(List.of(LeaseGrantRequest.newBuilder()
                            .setID(lease)
                            .setTTL(TTL_SECONDS)
                            .build())));
            connection.start(this);
            return;
        }
        if (!connection.isOpen() || phase.budget().take(now) < 0) {
            connection.cancel(this);
            phase.clientEnded();
            return;
        }
        startedNanos = now;
        connection.sendMore(this);
    }

    @Override
    protected boolean isOpenEnded() {
        return streaming;
    }

    @Override
    protected void read(ByteBuf data) {
        if (streaming) {
            messages.read(data);
        }
    }

    private void kept(ByteBuf in, int end) {
        long now = System.nanoTime();
        if (isAlive(in, end)) {
            tally.success(now - startedNanos, now);
        } else {
            tally.failure(new GrpcStatus(NOT_FOUND, "the lease is gone"), now);
        }
        next(now);
    }

    private static boolean isAlive(ByteBuf in, int end) {
        try {
            return LeaseKeepAliveResponse.parseFrom(in.nioBuffer(in.readerIndex(), end - in.readerIndex()))
                            .getTTL()
                    > 0;
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * Starts the keep-alive stream after the lease is granted. If the grant fails or the stream ends, records a failure
     * and stops this client.
     */
    @Override
    protected void onComplete(GrpcStatus status) {
        long now = System.nanoTime();
        if (streaming || !status.isOk()) {
            tally.failure(status, now);
            phase.clientEnded();
            return;
        }
        streaming = true;
        startedNanos = now;
        setRequest(EtcdMethods.LEASE_KEEP_ALIVE, keepAlive);
        connection.start(this);
    }
}
