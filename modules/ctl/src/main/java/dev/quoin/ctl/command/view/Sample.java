package dev.quoin.ctl.command.view;

import dev.quoin.protocol.rpc.StatusResponse;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of a cluster at one point in time.
 *
 * @param nanos the time of the sample, on the {@link System#nanoTime} clock
 * @param members the state of each member
 * @param alarms the active alarms, such as {@code NOSPACE at 8e9e05c52164694d}
 * @param readMillis the latency of a linearizable read, or a negative value if it failed
 */
record Sample(long nanos, List<MemberSample> members, List<String> alarms, double readMillis) {

    /**
     * The state of one member.
     *
     * @param endpoint the client URL, or the peer URL if the member has not started
     * @param name the member's name, or empty
     * @param started whether the member has ever joined the cluster
     * @param status the status response, or null if there was none
     * @param millis the latency of the status call
     * @param error the reason why there was no response, or empty
     */
    record MemberSample(
            String endpoint,
            String name,
            boolean started,
            @Nullable StatusResponse status,
            double millis,
            String error) {}

    /** Returns the highest Raft index that any member reports. */
    long highestIndex() {
        return members.stream()
                .mapToLong(each -> each.status() == null ? 0 : each.status().getRaftIndex())
                .max()
                .orElse(0);
    }

    /** Returns the highest revision that any member has applied. */
    long revision() {
        return members.stream()
                .mapToLong(each ->
                        each.status() == null ? 0 : each.status().getHeader().getRevision())
                .max()
                .orElse(0);
    }
}
