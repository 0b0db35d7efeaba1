package dev.quoin.control.corruption;

import dev.quoin.api.host.Clock;
import dev.quoin.api.host.Host;
import dev.quoin.api.host.Meters;
import dev.quoin.core.cluster.AlarmRaiser;
import dev.quoin.protocol.rpc.AlarmType;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns the verdict of a comparison into alarms, log lines and metrics. Used by the member's shared agent. */
final class CheckResults {
    private static final Logger LOG = LoggerFactory.getLogger(CheckResults.class);

    private final AlarmRaiser alarms;
    private final Clock clock;
    private final Meters.Counter mismatches;
    private final Meters.Gauge lastSuccess;

    CheckResults(AlarmRaiser alarms, Host host) {
        this.alarms = alarms;
        clock = host.clock();
        mismatches = host.meters()
                .counter(
                        "quoin_corruption_check_checksum_mismatches_total",
                        "Comparisons by this member in which the members had different scan checksums.");
        lastSuccess = host.meters()
                .gauge(
                        "quoin_corruption_check_last_success_timestamp_seconds",
                        "The Unix time at which this member last compared all members and found no difference, or 0.");
    }

    void checksumsDiffer(HashPoint point) {
        mismatches.increment();
        LOG.atWarn()
                .addKeyValue("revision", point.revision())
                .log("members have different checksums; comparing their hashes");
    }

    /** Reports a round. The suspects are the members whose checksum differed before it. */
    void report(HashRound over, HashVerdict verdict, List<Long> suspects) {
        HashPoint point = over.point();
        if (!verdict.corrupt().isEmpty()) {
            verdict.corrupt().forEach(member -> raise(member, point));
        } else if (verdict.complete() && !suspects.isEmpty()) {
            LOG.atError()
                    .addKeyValue(
                            "member-ids",
                            suspects.stream().map(Long::toHexString).toList())
                    .log("members have different checksums but the same hash; if this repeats, replace them");
        } else if (verdict.complete()) {
            lastSuccess.set(clock.wallMillis() / 1000.0);
            LOG.atInfo()
                    .addKeyValue("revision", point.revision())
                    .addKeyValue("compact-revision", point.compacted())
                    .log(
                            over.members().isEmpty()
                                    ? "scanned the store without an error"
                                    : "all members have the same hash");
        }
    }

    /** Returns true if a comparison without a majority has left its alarm. */
    boolean hasClusterAlarm() {
        return alarms.isOwn(AlarmType.CORRUPT, 0);
    }

    /** Proposes to clear that alarm. {@code then} runs on any thread, also if the proposal fails. */
    void clearClusterAlarm(Runnable then) {
        LOG.info("a majority of the voters agrees and no remaining member differs; clearing the CORRUPT alarm");
        alarms.clear(AlarmType.CORRUPT, 0, then);
    }

    void raise(long member, HashPoint point) {
        if (alarms.isRaised(AlarmType.CORRUPT, member)) {
            return;
        }
        LOG.atError()
                .addKeyValue("member-id", Long.toHexString(member))
                .addKeyValue("revision", point.revision())
                .addKeyValue("compact-revision", point.compacted())
                .log(
                        member == 0
                                ? "members have different hashes and no majority agrees; raising the CORRUPT alarm"
                                : "a member's hash differs from that of the majority; raising the CORRUPT alarm");
        alarms.raise(AlarmType.CORRUPT, member, () -> {
            // If the proposal fails, the next comparison raises the alarm again.
        });
    }
}
