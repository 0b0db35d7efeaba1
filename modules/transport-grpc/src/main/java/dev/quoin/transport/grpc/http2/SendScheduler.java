package dev.quoin.transport.grpc.http2;

import io.netty.channel.Channel;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import java.util.ArrayDeque;

/**
 * Schedules output under the connection's send window. Streams with queued output send one frame each, round-robin.
 * Nothing is written to a full channel, so output for a slow client stays in its streams, where it is counted.
 */
final class SendScheduler {
    private static final int DEFAULT_WINDOW = 65535;

    private final Channel channel;
    private final ArrayDeque<Http2Stream> waiting = new ArrayDeque<>();
    private int connectionWindow = DEFAULT_WINDOW;
    private int initialStreamWindow = DEFAULT_WINDOW;
    private long queuedBytes;
    private long smallQueuedBytes;
    private long pacedBytes;
    private long sentBytes;

    SendScheduler(Channel channel) {
        this.channel = channel;
    }

    int initialStreamWindow() {
        return initialStreamWindow;
    }

    /** Sets the client's initial stream window, and returns the change to apply to existing streams. */
    int initialStreamWindow(int window) {
        int delta = window - initialStreamWindow;
        initialStreamWindow = window;
        return delta;
    }

    void raiseConnectionWindow(int increment) throws Http2Exception {
        if ((long) connectionWindow + increment > Integer.MAX_VALUE) {
            throw Http2Exception.connectionError(Http2Error.FLOW_CONTROL_ERROR, "connection window overflow");
        }
        connectionWindow += increment;
    }

    /** Returns true if a frame of this size may bypass the queue. */
    boolean allows(int bytes) {
        return bytes <= connectionWindow && bytes <= FrameOutput.MAX_FRAME && channel.isWritable();
    }

    /** Returns how many of the requested bytes a stream may send in its next frame. */
    int grant(int wanted) {
        return Math.min(Math.min(wanted, connectionWindow), FrameOutput.MAX_FRAME);
    }

    void spend(int bytes) {
        connectionWindow -= bytes;
        sentBytes += bytes;
    }

    /** Returns the queued bytes of all streams. */
    long queuedBytes() {
        return queuedBytes;
    }

    /** Returns the queued bytes of the {@linkplain Http2Stream#setPaced paced} streams. */
    long pacedBytes() {
        return pacedBytes;
    }

    /** Returns the queued bytes of the streams that have few of them. */
    long smallQueuedBytes() {
        return smallQueuedBytes;
    }

    /** Records a change in the queued bytes of one stream. */
    void queued(long before, long after, boolean isPaced) {
        pacedBytes += isPaced ? after - before : 0;
        queuedBytes += after - before;
        smallQueuedBytes += ifSmall(after) - ifSmall(before);
    }

    private static long ifSmall(long bytes) {
        return bytes < Http2Connection.LARGE_QUEUE_BYTES ? bytes : 0;
    }

    /** Returns the total size of all data frames so far. */
    long sentBytes() {
        return sentBytes;
    }

    /** Queues a stream that has output to send and space in its send window. */
    void enqueue(Http2Stream stream) {
        waiting.add(stream);
    }

    /** Writes as much as the windows and the channel allow. Returns true if it stopped at {@code maxBytes} instead. */
    boolean pump(long maxBytes) {
        long before = sentBytes;
        while (connectionWindow > 0 && channel.isWritable() && !waiting.isEmpty()) {
            if (sentBytes - before >= maxBytes) {
                return true;
            }
            waiting.remove().takeTurn();
        }
        return false;
    }
}
