package dev.quoin.benchmarks.load;

import dev.quoin.benchmarks.http2.GrpcCall;
import dev.quoin.benchmarks.http2.GrpcConnection;
import dev.quoin.benchmarks.http2.GrpcStatus;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Puts a value, waits until every watcher has received the event, and repeats. Each value starts with a timestamp and
 * the writer's number.
 */
final class WatchedWriter extends GrpcCall implements Client {
    /** The minimum value size: a timestamp and a writer number. */
    static final int STAMP_BYTES = Long.BYTES + Integer.BYTES;

    private final GrpcConnection connection;
    private final Phase phase;
    private final Tally tally;
    private final int number;
    private final int listeners;
    private final SplittableRandom random;
    private final Operation put;
    private final byte[] frame;
    /** The number of outstanding notifications: one per watch, plus the put's response. */
    private final AtomicInteger awaited = new AtomicInteger();

    WatchedWriter(GrpcConnection connection, Phase phase, Tally tally, int number, int listeners, long seed) {
        this.connection = connection;
        this.phase = phase;
        this.tally = tally;
        this.number = number;
        this.listeners = listeners;
        random = new SplittableRandom(seed);
        put = phase.operations().getFirst();
        frame = put.template().newFrame();
    }

    @Override
    public void next(long now) {
        long request = connection.isOpen() ? phase.budget().take(now) : -1;
        if (request < 0) {
            phase.clientEnded();
            return;
        }
        awaited.set(listeners + 1);
        put.template().fill(frame, phase.order().next(request, put.span(), random), phase.values(), random);
        put.template().stamp(frame, System.nanoTime(), number);
        setRequest(put.method(), frame);
        connection.start(this);
        connection.flush();
    }

    /** Counts one notification. May be called on any event loop. */
    void onEvent(long now) {
        if (awaited.decrementAndGet() == 0) {
            if (connection.executor().inEventLoop()) {
                next(now);
            } else {
                connection.executor().execute(() -> next(now));
            }
        }
    }

    @Override
    protected void onComplete(GrpcStatus status) {
        long now = System.nanoTime();
        if (status.isOk()) {
            onEvent(now);
        } else {
            tally.failure(status, now);
            next(now);
        }
    }
}
