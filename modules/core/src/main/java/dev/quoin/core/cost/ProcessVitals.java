package dev.quoin.core.cost;

import dev.quoin.api.host.Meters;
import dev.quoin.protocol.cost.DelaySummary;
import dev.quoin.protocol.cost.MemberVitals;
import dev.quoin.protocol.cost.PeerRoundTrips;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;

/** Receives the measurements of the process and its machine, which the core cannot take itself. Thread-safe. */
public final class ProcessVitals {
    private final DelayWindow syncs = new DelayWindow();
    private final DelayWindow pauses = new DelayWindow();
    private final Map<Long, DelayWindow> roundTrips = new ConcurrentSkipListMap<>();
    private final Supplier<Totals> totals;

    /** The totals when the minute began. */
    private volatile Totals before;

    /** The times that the process has used or lost so far. */
    public record Totals(long gcMillis, long cpuMillis, long throttledMillis) {}

    /**
     * Creates the receiver.
     *
     * @param first the totals when the first minute begins
     * @param totals must not wait for the disk
     */
    public ProcessVitals(Totals first, Supplier<Totals> totals) {
        this.before = first;
        this.totals = totals;
    }

    public Meters.Histogram syncs() {
        return syncs;
    }

    /** Returns the receiver for the lateness of a timer. */
    public Meters.Histogram pauses() {
        return pauses;
    }

    public Meters.Histogram roundTrips(long peer) {
        return roundTrips.computeIfAbsent(peer, _ -> new DelayWindow());
    }

    void addTo(MemberVitals.Builder vitals, boolean endsMinute) {
        Totals now = totals.get();
        Totals start = before;
        vitals.setSyncs(syncs.read(endsMinute))
                .setPauses(pauses.read(endsMinute))
                .setGcMillis(Math.max(0, now.gcMillis - start.gcMillis))
                .setCpuMillis(Math.max(0, now.cpuMillis - start.cpuMillis))
                .setThrottledMillis(Math.max(0, now.throttledMillis - start.throttledMillis));
        roundTrips.forEach((peer, window) -> {
            DelaySummary summary = window.read(endsMinute);
            if (summary.getCount() > 0) {
                vitals.addPeers(PeerRoundTrips.newBuilder().setPeerId(peer).setRoundTrips(summary));
            }
        });
        if (endsMinute) {
            before = now;
        }
    }
}
