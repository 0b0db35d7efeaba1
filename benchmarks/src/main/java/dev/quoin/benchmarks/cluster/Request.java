package dev.quoin.benchmarks.cluster;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.quoin.benchmarks.http2.GrpcConnection;
import dev.quoin.benchmarks.http2.GrpcStatus;
import dev.quoin.benchmarks.load.Frames;
import dev.quoin.protocol.method.EtcdMethods;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.util.List;
import java.util.function.Consumer;

/** A unary call, and the fields of its response that the workload needs. Confined to the event loop until it ends. */
final class Request extends ScannedCall {
    private static final int HEADER = 0x1;
    private static final int HEADER_REVISION = 0x13;
    private static final int HEADER_TERM = 0x14;

    // TxnResponse and RangeResponse use the same field numbers, but with different wire types.
    private static final int TXN_SUCCEEDED_OR_LEASE_ID = 0x2;
    private static final int TXN_RESPONSE = 0x3;
    private static final int TXN_RANGE = 0x31;
    private static final int TXN_RANGE_KV = 0x312;
    private static final int TXN_RANGE_MOD_REVISION = 0x3123;
    private static final int RANGE_KV = 0x2;
    private static final int RANGE_KEY = 0x21;
    private static final int RANGE_MORE = 0x3;

    private static final GrpcStatus CLOSED = new GrpcStatus(14, "the connection is closed");

    GrpcStatus status = GrpcStatus.OK;
    long revision;
    long term;
    boolean succeeded;

    /** The ID of a granted lease. kine ignores the requested ID. */
    long lease;

    /** The modification revision that a transaction has read after a conflict, or 0. */
    long conflictingRevision;

    int keys;
    ByteString lastKey = ByteString.EMPTY;
    boolean more;

    private final Consumer<Request> done;

    Request(EtcdMethods method, MessageLite message, Consumer<Request> done) {
        this.done = done;
        setRequest(method, Frames.of(List.of(message)));
    }

    /** Starts the call, or fails it if the connection is closed. The caller flushes the connection. */
    void start(GrpcConnection connection) {
        if (connection.isOpen()) {
            connection.start(this);
        } else {
            onComplete(CLOSED);
        }
    }

    @Override
    boolean enter(int path) {
        if (path == RANGE_KV) {
            keys++;
            lastKey = ByteString.EMPTY;
            return true;
        }
        return path == HEADER || path == TXN_RESPONSE || path == TXN_RANGE || path == TXN_RANGE_KV;
    }

    @Override
    void number(int path, long value) {
        switch (path) {
            case HEADER_REVISION -> revision = value;
            case HEADER_TERM -> term = value;
            case TXN_SUCCEEDED_OR_LEASE_ID -> {
                succeeded = value != 0;
                lease = value;
            }
            case TXN_RANGE_MOD_REVISION -> conflictingRevision = value;
            case RANGE_MORE -> more = value != 0;
            default -> {}
        }
    }

    @Override
    void bytes(int path, ByteBuf in, int length) {
        if (path == RANGE_KEY) {
            lastKey = lastKey.concat(ByteString.copyFrom(ByteBufUtil.getBytes(in, in.readerIndex(), length)));
        }
    }

    @Override
    protected void onComplete(GrpcStatus status) {
        this.status = status;
        done.accept(this);
    }
}
