package dev.quoin.benchmarks.cluster;

import com.google.protobuf.ByteString;
import dev.quoin.benchmarks.http2.GrpcStatus;
import dev.quoin.benchmarks.load.Frames;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.zip.CRC32C;

/**
 * A range or a watch that sums the checksums of the records that it receives. Confined to the event loop until it ends.
 */
final class ChecksumCall extends ScannedCall {
    private static final int RANGE_KV = 0x2;
    private static final int RANGE_MORE = 0x3;
    private static final int RANGE_COUNT = 0x4;
    private static final int WATCH_CANCELED = 0x4;
    private static final int EVENT = 0xB;
    private static final int EVENT_KV = 0xB2;
    private static final int EVENT_PREVIOUS_KV = 0xB3;

    // The fields of a KeyValue.
    private static final int KEY = 1;
    private static final int MOD_REVISION = 3;
    private static final int VALUE = 5;

    final CompletableFuture<GrpcStatus> done = new CompletableFuture<>();
    long sum;
    int records;
    long count;
    boolean more;
    ByteString lastKey = ByteString.EMPTY;

    private final CRC32C crc = new CRC32C();
    private final long lastWatched;
    private long revision;
    private long highestRevision;

    ChecksumCall(RangeRequest range) {
        lastWatched = 0;
        setRequest(EtcdMethods.KV_RANGE, Frames.of(List.of(range)));
    }

    /** Creates a watch that is done when it has received the given revision. */
    ChecksumCall(WatchRequest watch, long lastWatched) {
        this.lastWatched = lastWatched;
        setRequest(EtcdMethods.WATCH, Frames.of(List.of(watch)));
    }

    /** Returns a record's term of the sum. {@code crc} is the CRC-32C of its key and value. */
    static long checksum(int crc, long modRevision) {
        return Identity.hash((modRevision << Integer.SIZE) + crc);
    }

    @Override
    protected boolean isOpenEnded() {
        return lastWatched > 0;
    }

    private static boolean isRecord(int path) {
        return path == RANGE_KV || path == EVENT_KV || path == EVENT_PREVIOUS_KV;
    }

    private static boolean isField(int path, int field) {
        return isRecord(path >> 4) && (path & 0xF) == field;
    }

    @Override
    boolean enter(int path) {
        if (isRecord(path)) {
            crc.reset();
            lastKey = ByteString.EMPTY;
        }
        return path == EVENT || isRecord(path);
    }

    @Override
    void number(int path, long value) {
        if (isField(path, MOD_REVISION)) {
            revision = value;
            highestRevision = Math.max(highestRevision, value);
        } else if (isOpenEnded() && path == WATCH_CANCELED) {
            done.completeExceptionally(new IOException("the server canceled the watch"));
        } else if (path == RANGE_MORE) {
            more = value != 0;
        } else if (path == RANGE_COUNT) {
            count = value;
        }
    }

    @Override
    void bytes(int path, ByteBuf in, int length) {
        if (isField(path, KEY)) {
            lastKey = lastKey.concat(ByteString.copyFrom(in.nioBuffer(in.readerIndex(), length)));
        }
        if (isField(path, KEY) || isField(path, VALUE)) {
            crc.update(in.nioBuffer(in.readerIndex(), length));
        }
    }

    @Override
    void leave(int path) {
        if (isRecord(path)) {
            records++;
            sum += checksum((int) crc.getValue(), revision);
        } else if (path == RESPONSE && isOpenEnded() && highestRevision >= lastWatched) {
            done.complete(GrpcStatus.OK);
        }
    }

    @Override
    protected void onComplete(GrpcStatus status) {
        done.complete(status);
    }
}
