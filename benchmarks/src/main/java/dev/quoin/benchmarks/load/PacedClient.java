package dev.quoin.benchmarks.load;

import dev.quoin.benchmarks.http2.GrpcCall;
import dev.quoin.benchmarks.http2.GrpcConnection;
import java.util.concurrent.TimeUnit;

/** A client that sends each request when the phase's budget makes it due. */
abstract class PacedClient extends GrpcCall implements Client {
    final Phase phase;
    private final GrpcConnection connection;
    private long startedNanos;

    PacedClient(GrpcConnection connection, Phase phase) {
        this.connection = connection;
        this.phase = phase;
    }

    /** Sets the request with the given number. */
    abstract void prepare(long number);

    /** Returns the nanoseconds since the current request was due. */
    final long latency(long now) {
        return now - startedNanos;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the task does not throw
    @Override
    public void next(long now) {
        long number = connection.isOpen() ? phase.budget().take(now) : -1;
        if (number < 0) {
            phase.clientEnded();
            return;
        }
        long early = phase.budget().early(number, now);
        if (early == 0) {
            begin(number, now);
            return;
        }
        connection.executor().schedule(() -> sendScheduled(number), early, TimeUnit.NANOSECONDS);
    }

    private void sendScheduled(long number) {
        if (connection.isOpen()) {
            begin(number, System.nanoTime());
            connection.flush();
        } else {
            phase.clientEnded();
        }
    }

    private void begin(long number, long now) {
        prepare(number);
        startedNanos = phase.budget().due(number, now);
        connection.start(this);
    }
}
