package dev.quoin.ctl.command.diagnose;

import static dev.quoin.ctl.command.cost.Display.number;

import dev.quoin.ctl.command.cost.Display;
import dev.quoin.protocol.cost.CostRow;
import dev.quoin.protocol.cost.DelaySummary;
import dev.quoin.protocol.cost.MemberVitals;
import dev.quoin.protocol.cost.PeerRoundTrips;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds trouble with the members' CPUs, disks and links. A process that does not run also measures long syncs and round
 * trips, and so do its peers. Such a minute is therefore blamed on the CPU, unless the delays are too long for that.
 *
 * <p>A busy machine delays some timers, syncs and pings without harm. Mild signs therefore count only as the
 * explanation of slow calls for which no client is responsible.
 */
final class MemberRules {
    private static final long LONG_PAUSE_MICROS = 2_000_000;
    private static final long LONG_SYNC_MICROS = 3_000_000;
    private static final int MIN_SAMPLES = 10;

    /** A new process loads and compiles code, which delays some of its work. */
    private static final long WARM_UP_MILLIS = 30_000;

    /** This many new terms in two minutes, without a restart, are not planned. */
    private static final int UNSTABLE_TERMS = 3;

    /** The thresholds for trouble in itself, and for an explanation of slow calls. */
    enum Level {
        SEVERE(0.25, 25_000, 100_000),
        MILD(0.05, 8_000, 10_000);

        /** The share of a minute that a member loses. */
        final double lostShare;

        final long syncMicros;
        final long roundTripMicros;

        Level(double lostShare, long syncMicros, long roundTripMicros) {
            this.lostShare = lostShare;
            this.syncMicros = syncMicros;
            this.roundTripMicros = roundTripMicros;
        }
    }

    private final Timeline timeline;
    private final Slice slice;
    private final Level level;
    private final String harm;
    private final List<Symptom> symptoms = new ArrayList<>();

    private MemberRules(Timeline timeline, Slice slice, Level level, String harm) {
        this.timeline = timeline;
        this.slice = slice;
        this.level = level;
        this.harm = harm;
    }

    /**
     * Returns the members' trouble in a minute.
     *
     * @param slowdown the sentence on the calls that were slow, or an empty string
     */
    static List<Symptom> find(Timeline timeline, Slice slice, Level level, String slowdown) {
        MemberRules rules =
                new MemberRules(timeline, slice, level, slowdown.isEmpty() ? "" : " Meanwhile, " + slowdown);
        for (Minute minute : slice.minutes()) {
            rules.checkCpu(minute);
            rules.checkDisk(minute);
        }
        rules.checkLinks();
        rules.checkElections();
        return rules.symptoms;
    }

    private void add(String kind, String member, double weight, String summary, String evidence, String next) {
        symptoms.add(new Symptom(
                kind,
                member.isEmpty() ? Map.of() : Map.of("member", member),
                slice.startMillis(),
                weight,
                summary,
                "At " + slice.time() + ", " + evidence + harm,
                _ -> next));
    }

    private static boolean isThrottled(Minute minute, Level level) {
        return minute.vitals().getThrottledMillis() >= level.lostShare * 1000 * minute.seconds();
    }

    private static boolean isPaused(Minute minute, Level level) {
        DelaySummary pauses = minute.vitals().getPauses();
        return isThrottled(minute, level)
                || pauses.getMaxMicros() >= LONG_PAUSE_MICROS
                || pauses.getSlowMicros() >= level.lostShare / 2 * 1e6 * minute.seconds();
    }

    /** Returns true if the member's pauses can explain a median delay. */
    private static boolean pausesExplain(Minute minute, DelaySummary delays) {
        DelaySummary pauses = minute.vitals().getPauses();
        return isPaused(minute, Level.MILD)
                && (delays.getMedianMicros() < Level.MILD.syncMicros
                        || (delays.getMedianMicros() < 2 * pauses.getMaxMicros()
                                && pauses.getSlowCount() >= pauses.getCount() / 5));
    }

    private void checkCpu(Minute minute) {
        if (!isPaused(minute, level)
                || (minute.costs().getDurationMillis() < WARM_UP_MILLIS && minute.startedWithin(WARM_UP_MILLIS))) {
            return;
        }
        String name = minute.member();
        MemberVitals vitals = minute.vitals();
        DelaySummary pauses = vitals.getPauses();
        String evidence =
                pauses.getSlowCount() + " of its " + pauses.getCount() + " timers fired 20 ms or more late, by up to "
                        + micros(pauses.getMaxMicros()) + ". It used "
                        + number(vitals.getCpuMillis() / 10.0 / minute.seconds())
                        + "% of a CPU, was throttled for " + Display.millis((double) vitals.getThrottledMillis())
                        + " (summed over all CPUs), and collected garbage for "
                        + Display.millis((double) vitals.getGcMillis()) + ".";
        double weight = (double) pauses.getSlowMicros() + 1000.0 * vitals.getThrottledMillis();
        if (isThrottled(minute, Level.MILD)) {
            add(
                    "cpu-throttling",
                    name,
                    weight,
                    "CPU throttling of member " + name + ": it reached the CPU limit of its container or service.",
                    evidence,
                    "Raise or remove the CPU limit of " + name + ".");
        } else if (vitals.getGcMillis() * 1000 >= pauses.getSlowMicros() * 3 / 4
                && vitals.getGcMillis() >= Level.MILD.lostShare * 1000 * minute.seconds()) {
            add(
                    "garbage-collection",
                    name,
                    weight,
                    "Long garbage collections on member " + name + ".",
                    evidence,
                    "Raise --memory on " + name + ".");
        } else {
            add(
                    "process-pauses",
                    name,
                    weight,
                    "Member " + name + " was starved of CPU or paused: its whole process did not run at times.",
                    evidence,
                    "Check the machine of " + name + " for CPU throttling, other busy processes and swapping.");
        }
    }

    private void checkDisk(Minute minute) {
        DelaySummary syncs = minute.vitals().getSyncs();
        boolean isMostlySlow = syncs.getCount() >= MIN_SAMPLES && syncs.getMedianMicros() >= level.syncMicros;
        boolean isPartlySlow = syncs.getSlowMicros() >= Math.min(0.4, 2 * level.lostShare) * 1e6 * minute.seconds();
        boolean hasHung = syncs.getMaxMicros()
                >= Math.max(LONG_SYNC_MICROS, 2 * minute.vitals().getPauses().getMaxMicros());
        if (hasHung || ((isMostlySlow || isPartlySlow) && !pausesExplain(minute, syncs))) {
            String name = minute.member();
            List<String> others = slice.byMember().values().stream()
                    .filter(other -> !other.member().equals(name))
                    .map(other -> micros(other.vitals().getSyncs().getMedianMicros()) + " on " + other.member())
                    .toList();
            add(
                    "slow-disk",
                    name,
                    (double) syncs.getSlowMicros() + syncs.getMedianMicros(),
                    "A slow disk on member " + name + ".",
                    "its WAL syncs took " + delays(syncs) + "."
                            + (others.isEmpty() ? "" : " The median was " + String.join(", and ", others) + "."),
                    "Run iostat -x 1 on the machine of " + name + ", and check the volume of its WAL.");
        }
    }

    private record SlowLink(double weight, String evidence) {}

    private void checkLinks() {
        Map<TreeSet<String>, SlowLink> slow = new LinkedHashMap<>();
        Map<String, Minute> members = slice.byMember();
        members.forEach((name, minute) -> {
            for (PeerRoundTrips peer : minute.vitals().getPeersList()) {
                String other = timeline.name(peer.getPeerId());
                DelaySummary trips = peer.getRoundTrips();
                if (isSlowLink(name, peer)
                        && !pausesExplain(minute, trips)
                        && !pausesExplain(members.getOrDefault(other, minute), trips)) {
                    slow.putIfAbsent(
                            new TreeSet<>(List.of(name, other)),
                            new SlowLink(
                                    (double) trips.getSlowMicros() + trips.getMedianMicros(),
                                    "round trips from " + name + " to " + other + " took " + delays(trips) + "."));
                }
            }
        });
        List<String> shared = timeline.names().values().stream()
                .filter(name -> slow.size() > 1 && slow.keySet().stream().allMatch(link -> link.contains(name)))
                .toList();
        boolean areAllSlow =
                shared.isEmpty() && slow.size() > 1 && slow.size() >= members.size() * (members.size() - 1) / 2;
        slow.forEach((link, symptom) -> {
            String ends = shared.isEmpty() ? String.join(" and ", link) : shared.getFirst();
            String where = shared.isEmpty() ? "between members " + ends : "between member " + ends + " and its peers";
            add(
                    "slow-link",
                    areAllSlow ? "" : ends,
                    symptom.weight,
                    areAllSlow
                            ? "Slow round trips between all members. The network is slow, or all members are very busy."
                            : "A slow network link " + where + ".",
                    symptom.evidence + " Process pauses do not explain that.",
                    "Run ping " + (areAllSlow ? "between the members" : where) + ".");
        });
    }

    /** Members may be far apart, so a link is trouble in itself only if it has been much faster. */
    private boolean isSlowLink(String member, PeerRoundTrips peer) {
        DelaySummary trips = peer.getRoundTrips();
        if (trips.getCount() < MIN_SAMPLES / 2 || trips.getMedianMicros() < Level.MILD.roundTripMicros) {
            return false;
        }
        return level == Level.MILD
                || trips.getMedianMicros() >= 3 * level.roundTripMicros
                || (trips.getMedianMicros() >= level.roundTripMicros / 2
                        && timeline.slices().stream()
                                .flatMap(other -> other.minutes().stream())
                                .filter(minute -> minute.member().equals(member))
                                .flatMap(minute -> minute.vitals().getPeersList().stream())
                                .anyMatch(other -> other.getPeerId() == peer.getPeerId()
                                        && 5 * other.getRoundTrips().getMedianMicros() <= trips.getMedianMicros()));
    }

    private void checkElections() {
        MemberVitals now = slice.newest();
        Slice earlier = timeline.offset(slice, -1).orElse(slice);
        Slice start = level == Level.MILD ? earlier : timeline.offset(slice, -2).orElse(earlier);
        MemberVitals before = start.newest();
        long terms = now.getTerm() - before.getTerm();
        boolean hasRestart = Stream.of(earlier, slice)
                .filter(each -> each != start)
                .flatMap(each -> each.minutes().stream())
                .anyMatch(minute -> minute.startedWithin(WARM_UP_MILLIS / 2));
        if (now.getTerm() > earlier.newest().getTerm()
                && before.getLeaderId() != 0
                && now.getLeaderId() != 0
                && terms >= (level == Level.MILD ? 1 : UNSTABLE_TERMS)
                && !hasRestart) {
            Rows moves = slice.rows().where(row -> row.getMethod().equals("MoveLeader"));
            add(
                    "election",
                    "",
                    (double) terms,
                    terms == 1 ? "The cluster elected a leader." : "The leader keeps changing.",
                    "the leader was " + timeline.name(now.getLeaderId()) + " in term " + now.getTerm() + ", after "
                            + timeline.name(before.getLeaderId()) + " in term " + before.getTerm() + " at "
                            + start.time() + "."
                            + (moves.isEmpty()
                                    ? ""
                                    : " " + number(moves.sum(CostRow::getCalls)) + " MoveLeader calls came from "
                                            + Party.of(moves, CostRow::getCalls).describe() + "."),
                    "Read the log of " + timeline.name(before.getLeaderId()) + ".");
        }
    }

    private static String delays(DelaySummary delays) {
        return micros(delays.getMedianMicros()) + " at the median, and " + micros(delays.getMaxMicros()) + " at most; "
                + number((double) delays.getSlowCount()) + " of " + number((double) delays.getCount())
                + " took 20 ms or more";
    }

    private static String micros(long micros) {
        return Display.millis(Math.rint(micros / 100.0) / 10);
    }
}
