package dev.quoin.node.check;

import dev.quoin.core.peer.PeerExchange;
import dev.quoin.protocol.peer.PeerStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compares the clocks in the peers' last reports, and reports the members that differ from the majority. */
final class ClockSkewCheck implements Check {
    private static final Logger LOG = LoggerFactory.getLogger(ClockSkewCheck.class);

    /** The limit above which etcd warns. */
    private static final long MAX_SKEW_MILLIS = 1000;

    private static final long MAX_ROUND_TRIP_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long MAX_REPORT_AGE_NANOS = TimeUnit.SECONDS.toNanos(75);
    private static final long LOG_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final String REMEDY = "Correct the clock, and check that NTP runs on every member's machine.";

    private final MemberFacts facts;
    private long nextLogNanos;

    /** The offset of a member's clock from this member's, which is accurate to {@code errorMillis}. */
    private record Reading(long id, long offsetMillis, long errorMillis) {
        boolean agreesWith(Reading other) {
            return Math.abs(offsetMillis - other.offsetMillis) <= MAX_SKEW_MILLIS + errorMillis + other.errorMillis;
        }
    }

    ClockSkewCheck(MemberFacts facts) {
        this.facts = facts;
        this.nextLogNanos = facts.clock().nanoTime();
    }

    @Override
    public List<Problem> run() {
        Reading own = new Reading(facts.context().id(), 0, 0);
        List<Reading> all = new ArrayList<>(List.of(own));
        facts.peers().urls().keySet().forEach(id -> read(id).ifPresent(all::add));
        log(own, all);
        // The most accurate reading is the best reference, because a vague one agrees with wrong clocks too.
        Optional<Reading> reference = all.stream()
                .filter(one -> 2 * all.stream().filter(one::agreesWith).count() > all.size())
                .min(Comparator.comparingLong(Reading::errorMillis));
        return all.stream()
                .filter(one -> !one.agreesWith(reference.orElse(own)))
                .map(one -> reference.isPresent() ? outlier(one, reference.get()) : pair(one))
                .toList();
    }

    private Optional<Reading> read(long id) {
        PeerExchange.Report report = facts.exchange().last(id);
        if (report == null) {
            return Optional.empty();
        }
        long peerMillis = report.status().map(PeerStatus::getClockMillis).orElse(0L);
        long roundTrip = report.receivedAt() - report.askedAt();
        long wallMillis = facts.clock().wallMillis();
        long age = facts.clock().nanoTime() - report.receivedAt();
        if (peerMillis == 0 || roundTrip > MAX_ROUND_TRIP_NANOS || age > MAX_REPORT_AGE_NANOS) {
            return Optional.empty();
        }
        long ownMillis = wallMillis - TimeUnit.NANOSECONDS.toMillis(age + roundTrip / 2);
        return Optional.of(new Reading(id, peerMillis - ownMillis, TimeUnit.NANOSECONDS.toMillis(roundTrip / 2)));
    }

    private Problem outlier(Reading odd, Reading reference) {
        String name = facts.names().of(odd.id);
        return Problem.warning(
                name,
                "The clock of member " + name + " is " + skew(odd.offsetMillis - reference.offsetMillis)
                        + " the clocks of the other members.",
                "It showed " + shown(odd) + " when that of member "
                        + facts.names().of(reference.id) + " showed " + shown(reference)
                        + ". The times in its logs and costs are wrong by as much.",
                REMEDY);
    }

    private Problem pair(Reading other) {
        String name = facts.names().of(other.id);
        return Problem.warning(
                Stream.of(name, facts.name()).sorted().collect(Collectors.joining(" and ")),
                "The clock of member " + name + " is " + skew(other.offsetMillis) + " that of member " + facts.name()
                        + ".",
                "No majority of the known clocks agrees, so either may be wrong.",
                REMEDY);
    }

    private String shown(Reading reading) {
        return CheckText.time(facts.clock().wallMillis() + reading.offsetMillis);
    }

    private static String skew(long millis) {
        return CheckText.duration(Duration.ofMillis(Math.abs(millis))) + (millis > 0 ? " ahead of" : " behind");
    }

    /** Logs etcd's message, which alerts on logs search for. */
    private void log(Reading own, List<Reading> all) {
        long now = facts.clock().nanoTime();
        if (now - nextLogNanos < 0) {
            return;
        }
        for (Reading peer : all) {
            if (!peer.agreesWith(own)) {
                nextLogNanos = now + LOG_INTERVAL_NANOS;
                LOG.atWarn()
                        .addKeyValue("remote-peer-id", Long.toHexString(peer.id))
                        .addKeyValue("remote-peer-name", facts.names().of(peer.id))
                        .addKeyValue("clock-drift", peer.offsetMillis + "ms")
                        .log("prober found high clock drift");
            }
        }
    }
}
