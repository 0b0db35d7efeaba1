package dev.quoin.consensus.raft.runtime;

import dev.quoin.api.host.Clock;
import dev.quoin.api.host.Host;
import dev.quoin.api.host.Meters;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Detects heartbeats that are so late that followers may start an election. Owned by the raft thread. */
final class HeartbeatMeter {
    private static final Logger LOG = LoggerFactory.getLogger(HeartbeatMeter.class);
    private static final int LATE = 2;
    private static final long QUIET_NANOS = 10_000_000_000L;

    private final Clock clock;
    private final long interval;
    private final Meters.Counter failures;
    private long last;
    private long lastWarning;

    /**
     * Creates a meter.
     *
     * @param interval the heartbeat interval in nanoseconds
     */
    HeartbeatMeter(Host host, long interval) {
        this.clock = host.clock();
        this.interval = interval;
        this.failures = host.meters()
                .counter(
                        "etcd_server_heartbeat_send_failures_total",
                        "The total number of leader heartbeat send failures (likely overloaded from slow disk).");
        this.last = clock.nanoTime();
        this.lastWarning = last - QUIET_NANOS;
    }

    /** Records that a heartbeat is due now. */
    void tick(boolean leads) {
        long now = clock.nanoTime();
        long late = now - last - interval;
        last = now;
        if (!leads || late <= LATE * interval) {
            return;
        }
        failures.increment();
        if (now - lastWarning > QUIET_NANOS) {
            lastWarning = now;
            LOG.atWarn()
                    .addKeyValue("heartbeat-interval", interval / 1_000_000 + "ms")
                    .addKeyValue("exceeded-duration", late / 1_000_000 + "ms")
                    .log("leader failed to send out heartbeat on time; took too long, leader is overloaded likely from"
                            + " slow disk");
        }
    }
}
