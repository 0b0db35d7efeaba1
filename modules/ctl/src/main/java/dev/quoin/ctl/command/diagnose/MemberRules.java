package dev.quoin.ctl.command.diagnose;

import static dev.quoin.ctl.command.cost.Display.number;

import dev.quoin.ctl.command.cost.Display;
import dev.quoin.ctl.command.cost.Times;
import dev.quoin.protocol.cost.CostMinute;
import dev.quoin.protocol.cost.DelaySummary;
import dev.quoin.protocol.cost.MemberVitals;
import dev.quoin.protocol.cost.PeerRoundTrips;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Finds trouble with the members' CPUs, disks and links. A process that does not run also measures long syncs and round
 * trips, and so do its peers. Such a minute is therefore blamed on the CPU, unless the delays are too long for that.
 */
final class MemberRules {
    private static final long SLOW_SYNC_MICROS = 10_000;
    private static final long SLOW_ROUND_TRIP_MICROS = 15_000;
    /** The shares of a minute, or of its samples, from which a delay is reported. */
    private static final double THROTTLED_SHARE = 0.05;

    private static final double DELAYED_SHARE = 0.1;
    private static final double SLOW_PING_SHARE = 0.25;
    private static final long LONG_PAUSE_MICROS = 1_000_000;
    private static final int MIN_SAMPLES = 3;
    private static final Set<String> PLANNED_STATES = Set.of("stopping", "stopped");

    private final Timeline timeline;
    private final Map<List<String>, List<Symptom>> symptoms = new LinkedHashMap<>();

    /** One minute of a finding. The most severe one provides the text. */
    private record Symptom(long minute, double severity, String summary, String evidence, String next) {}

    private MemberRules(Timeline timeline) {
        this.timeline = timeline;
    }

    static List<Finding> find(Timeline timeline) {
        MemberRules rules = new MemberRules(timeline);
        Map<String, MemberVitals> before = new HashMap<>();
        for (Slice slice : timeline.slices()) {
            slice.members().forEach((name, minute) -> {
                rules.checkCpu(slice, name, minute);
                rules.checkDisk(slice, name, minute);
                // A member has no leader while it starts.
                if (minute.getNumber() > 0) {
                    rules.checkState(slice, name, minute.getVitals());
                    rules.checkLeader(slice, before.getOrDefault(name, minute.getVitals()), minute.getVitals());
                }
                before.put(name, minute.getVitals());
            });
            rules.checkLinks(slice);
        }
        return rules.findings();
    }

    private void add(String kind, String member, Symptom symptom) {
        symptoms.computeIfAbsent(List.of(kind, member), _ -> new ArrayList<>()).add(symptom);
    }

    private List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        symptoms.forEach((key, minutes) -> {
            Symptom worst = minutes.stream()
                    .max(Comparator.comparingDouble(Symptom::severity))
                    .orElseThrow();
            findings.add(new Finding(
                    key.get(0),
                    key.get(1).isEmpty() ? Map.of() : Map.of("member", key.get(1)),
                    minutes.stream().map(Symptom::minute).distinct().toList(),
                    worst.minute,
                    false,
                    worst.summary,
                    "At " + Times.minute(worst.minute) + ", " + worst.evidence,
                    worst.next));
        });
        return findings;
    }

    /** A new process loads and compiles code, which delays some of its work. Its minute 0 may last only seconds. */
    private static boolean isStarting(CostMinute minute) {
        return minute.getNumber() <= 1;
    }

    private static boolean isThrottled(CostMinute minute) {
        return minute.getVitals().getThrottledMillis() >= THROTTLED_SHARE * 1000 * Slice.seconds(minute);
    }

    private static boolean isPaused(CostMinute minute) {
        DelaySummary pauses = minute.getVitals().getPauses();
        return isThrottled(minute)
                || pauses.getMaxMicros() >= LONG_PAUSE_MICROS
                || pauses.getSlowCount() >= Math.max(2 * MIN_SAMPLES, DELAYED_SHARE * pauses.getCount());
    }

    /** Returns true if the member's pauses can explain a median delay. */
    private static boolean pausesExplain(CostMinute minute, DelaySummary delays) {
        return isPaused(minute)
                && delays.getMedianMicros() < 2 * minute.getVitals().getPauses().getMaxMicros();
    }

    private void checkCpu(Slice slice, String name, CostMinute minute) {
        if (!isPaused(minute) || (minute.getNumber() == 0 && !isThrottled(minute))) {
            return;
        }
        MemberVitals vitals = minute.getVitals();
        DelaySummary pauses = vitals.getPauses();
        String evidence =
                pauses.getSlowCount() + " of its " + pauses.getCount() + " timers fired 20 ms or more late, by up to "
                        + micros(pauses.getMaxMicros()) + ". It used "
                        + number(vitals.getCpuMillis() / 10.0 / Slice.seconds(minute))
                        + "% of a CPU, was throttled for " + Display.millis((double) vitals.getThrottledMillis())
                        + " (summed over all CPUs), and collected garbage for "
                        + Display.millis((double) vitals.getGcMillis()) + ".";
        double severity = (double) pauses.getSlowMicros() + 1000.0 * vitals.getThrottledMillis();
        boolean isCollecting = vitals.getGcMillis() * 1000 >= pauses.getSlowMicros() * 3 / 4
                && vitals.getGcMillis() >= THROTTLED_SHARE * minute.getDurationMillis();
        String kind;
        String summary;
        String next;
        if (isThrottled(minute)) {
            kind = "cpu-throttling";
            summary = "CPU throttling of member " + name + ": it reached the CPU limit of its container or service.";
            next = "Raise or remove the CPU limit of " + name + ".";
        } else if (isCollecting) {
            kind = "garbage-collection";
            summary = "Long garbage collections on member " + name + ".";
            next = "Raise --memory on " + name + ".";
        } else {
            kind = "process-pauses";
            summary = "Member " + name + " was starved of CPU or paused: its whole process did not run at times.";
            next = "Check the machine of " + name + " for CPU throttling, other busy processes and swapping.";
        }
        add(kind, name, new Symptom(slice.startMillis(), severity, summary, evidence, next));
    }

    private void checkDisk(Slice slice, String name, CostMinute minute) {
        DelaySummary syncs = minute.getVitals().getSyncs();
        boolean isMostlySlow = syncs.getCount() >= MIN_SAMPLES && syncs.getMedianMicros() >= SLOW_SYNC_MICROS;
        boolean isPartlySlow = syncs.getSlowMicros() >= DELAYED_SHARE * 1e6 * Slice.seconds(minute);
        if ((isMostlySlow || isPartlySlow) && !pausesExplain(minute, syncs)) {
            String evidence = "its WAL syncs took " + delays(syncs) + "."
                    + others(
                            slice,
                            name,
                            other -> micros(other.getVitals().getSyncs().getMedianMicros()));
            add(
                    "slow-disk",
                    name,
                    new Symptom(
                            slice.startMillis(),
                            (double) syncs.getSlowMicros() + syncs.getMedianMicros(),
                            "A slow disk on member " + name + ".",
                            evidence,
                            "Run iostat -x 1 on the machine of " + name + ", and check the volume of its WAL."));
        }
    }

    private static String others(Slice slice, String name, Function<CostMinute, String> median) {
        List<String> others = slice.members().entrySet().stream()
                .filter(other -> !other.getKey().equals(name))
                .map(other -> median.apply(other.getValue()) + " on " + other.getKey())
                .toList();
        return others.isEmpty() ? "" : " The median was " + String.join(", and ", others) + ".";
    }

    private void checkLinks(Slice slice) {
        Map<TreeSet<String>, Symptom> slow = new LinkedHashMap<>();
        slice.members().forEach((name, minute) -> {
            for (PeerRoundTrips peer : minute.getVitals().getPeersList()) {
                String other = timeline.name(peer.getPeerId());
                DelaySummary trips = peer.getRoundTrips();
                CostMinute theirs = slice.members().getOrDefault(other, minute);
                if (isSlowLink(trips, isStarting(minute) || isStarting(theirs))
                        && !pausesExplain(minute, trips)
                        && !pausesExplain(theirs, trips)) {
                    String evidence = "round trips from " + name + " to " + other + " took " + delays(trips) + ".";
                    double severity = (double) trips.getSlowMicros() + trips.getMedianMicros();
                    slow.putIfAbsent(
                            new TreeSet<>(List.of(name, other)),
                            new Symptom(slice.startMillis(), severity, "", evidence, ""));
                }
            }
        });
        List<String> shared = timeline.names().values().stream()
                .filter(name -> slow.size() > 1 && slow.keySet().stream().allMatch(link -> link.contains(name)))
                .toList();
        int members = slice.members().size();
        boolean areAllSlow = shared.isEmpty() && slow.size() > 1 && slow.size() >= members * (members - 1) / 2;
        slow.forEach((link, symptom) -> {
            String ends = shared.isEmpty() ? String.join(" and ", link) : shared.getFirst();
            String where = shared.isEmpty() ? "between members " + ends : "between member " + ends + " and its peers";
            String summary = areAllSlow
                    ? "Slow round trips between all members. The network is slow, or all members are very busy."
                    : "A slow network link " + where + ".";
            String next = "Run ping " + (areAllSlow ? "between the members" : where)
                    + ". If they are far apart, this is normal.";
            add(
                    "slow-link",
                    areAllSlow ? "" : ends,
                    new Symptom(
                            symptom.minute,
                            symptom.severity,
                            summary,
                            symptom.evidence + " Process pauses do not explain that.",
                            next));
        });
    }

    private static boolean isSlowLink(DelaySummary trips, boolean isStarting) {
        return (trips.getCount() >= MIN_SAMPLES && trips.getMedianMicros() >= SLOW_ROUND_TRIP_MICROS)
                || (!isStarting && trips.getSlowCount() >= Math.max(MIN_SAMPLES, SLOW_PING_SHARE * trips.getCount()));
    }

    private void checkState(Slice slice, String name, MemberVitals vitals) {
        List<String> states = vitals.getStatesList().stream()
                .filter(state -> !PLANNED_STATES.contains(state))
                .map(Display::text)
                .toList();
        if (!states.isEmpty()) {
            add(
                    "member-state",
                    name,
                    new Symptom(
                            slice.startMillis(),
                            states.size(),
                            "Member " + name + " was not healthy. This is usually the effect of another finding.",
                            "its state was " + String.join(" and ", states) + ".",
                            "Read the log of " + name + "."));
        }
    }

    private void checkLeader(Slice slice, MemberVitals before, MemberVitals now) {
        if (now.getTerm() > before.getTerm() && before.getLeaderId() != 0 && now.getLeaderId() != 0) {
            add(
                    "election",
                    "",
                    new Symptom(
                            slice.startMillis(),
                            (double) slice.startMillis(),
                            "The cluster elected a leader. This is usually the effect of a restart or another finding.",
                            "the leader was " + timeline.name(before.getLeaderId()) + " in term " + before.getTerm()
                                    + ", and then " + timeline.name(now.getLeaderId()) + " in term " + now.getTerm()
                                    + ".",
                            "Read the log of " + timeline.name(before.getLeaderId()) + "."));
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
