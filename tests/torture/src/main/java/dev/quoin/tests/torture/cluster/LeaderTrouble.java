package dev.quoin.tests.torture.cluster;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Records when members may have had no fit, reachable leader. The evidence comes from the injected faults, and from the
 * members' logs, because a busy machine causes stalls and elections too. Thread-safe.
 */
public final class LeaderTrouble {
    /** The source of trouble that concerns all members. A member's own disk never keeps it from the leader. */
    private static final String CLUSTER = "";

    private final LongSupplier clock;
    private final Runnable readLogs;
    private final Set<String> faultySources = new HashSet<>();
    private final Map<String, Long> lastBySource = new HashMap<>();

    /** @param readLogs passes the new log lines of all members to {@link #logged} */
    LeaderTrouble(LongSupplier clock, Runnable readLogs) {
        this.clock = clock;
        this.readLogs = readLogs;
    }

    /** Records the start of a fault that may keep any member from the leader. */
    public synchronized void faultBegins() {
        faultySources.add(CLUSTER);
    }

    /** Records the start of a fault that only makes one member unfit to lead. */
    public synchronized void diskFaultBegins(String member) {
        faultySources.add(member);
    }

    /** Records that all members have recovered from the faults. */
    public synchronized void recovered() {
        faultySources.forEach(source -> lastBySource.put(source, clock.getAsLong()));
        faultySources.clear();
    }

    synchronized void logged(String member, String line) {
        if (line.contains("member is stalled") || line.contains("failed to send out heartbeat")) {
            lastBySource.put(member, clock.getAsLong());
        } else if (line.contains("began an election")) {
            lastBySource.put(CLUSTER, clock.getAsLong());
        }
    }

    /** Returns true if a member may have lacked a fit, reachable leader at or after the given time. */
    boolean affected(String member, long since) {
        // Members call logged() under their own locks, so this must run outside of this object's lock.
        readLogs.run();
        synchronized (this) {
            return faultySources.stream().anyMatch(source -> !source.equals(member))
                    || lastBySource.entrySet().stream()
                            .anyMatch(last -> !last.getKey().equals(member) && last.getValue() >= since);
        }
    }
}
