package dev.quoin.benchmarks.load;

import dev.quoin.benchmarks.http2.GrpcConnection;
import io.netty.buffer.ByteBuf;
import io.netty.util.concurrent.EventExecutor;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Creates the writers of a watch workload, routes each event to the writer that caused it, and measures the latency
 * from put to event.
 */
final class FanOut implements Client.Maker, EventSink {
    private final AtomicReferenceArray<WatchedWriter> writers;
    private final Map<EventExecutor, Tally> tallies;
    private final int listeners;

    /** Creates a fan-out in which {@code listeners} watches receive each put. */
    FanOut(int writers, int listeners, Map<EventExecutor, Tally> tallies) {
        this.writers = new AtomicReferenceArray<>(writers);
        this.listeners = listeners;
        this.tallies = tallies;
    }

    @Override
    public Client make(GrpcConnection connection, Phase phase, Tally tally, int number, long seed) {
        WatchedWriter writer = new WatchedWriter(connection, phase, tally, number, listeners, seed);
        writers.set(number, writer);
        return writer;
    }

    @Override
    public void onEvent(EventExecutor loop, ByteBuf in, int valueAt) {
        long now = System.nanoTime();
        Tally tally = tallies.get(loop);
        if (tally != null) {
            tally.success(now - in.getLong(valueAt), now);
        }
        writers.get(in.getInt(valueAt + Long.BYTES)).onEvent(now);
    }
}
