package dev.quoin.ctl.command.diagnose;

import dev.quoin.ctl.command.cost.MemberChecks;
import dev.quoin.protocol.quota.LimitRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The findings for a cluster. A client is named only for harm: the rules first find what suffered, and then who took
 * the resource in those minutes.
 *
 * @param findings oldest first
 */
record Diagnosis(Timeline timeline, List<Finding> findings) {
    /**
     * Applies all rules.
     *
     * @param checks the current results of the members' checks
     * @param limits the client limits in force, or null if they are unknown
     */
    static Diagnosis of(Timeline timeline, List<MemberChecks> checks, @Nullable List<LimitRule> limits) {
        List<Symptom> symptoms = new ArrayList<>();
        long now = timeline.nowMillis() - Math.floorMod(timeline.nowMillis(), Slice.MINUTE_MILLIS);
        if (!timeline.slices().isEmpty()) {
            Slowdowns slowdowns = new Slowdowns(timeline);
            LoadRules loads = new LoadRules(timeline, slowdowns, new Advice(timeline, limits));
            timeline.slices().forEach(slice -> symptoms.addAll(explain(timeline, slice, slowdowns, loads)));
            symptoms.addAll(SpaceRules.find(timeline));
            symptoms.addAll(LeakRules.find(timeline));
            symptoms.addAll(DeletionRules.find(timeline));
        }
        List<Symptom> failingNow = CheckRules.current(checks, now);
        symptoms.addAll(failingNow);
        symptoms.addAll(CheckRules.silent(checks, timeline, now));
        return new Diagnosis(
                timeline,
                Finding.episodes(
                        symptoms,
                        symptom -> symptom.kind().equals(CheckRules.KIND)
                                ? failingNow.contains(symptom)
                                : timeline.isPresent(symptom.minute())));
    }

    /** Returns the causes of a minute's slow and failed calls, and the members' trouble. */
    private static List<Symptom> explain(Timeline timeline, Slice slice, Slowdowns slowdowns, LoadRules loads) {
        String slowdown = slowdowns.in(slice).orElse("");
        List<Symptom> checks = CheckRules.recorded(slice);
        List<Symptom> members = MemberRules.find(timeline, slice, MemberRules.Level.SEVERE, slowdown);
        List<Symptom> clients = loads.find(slice, !members.isEmpty());
        if (!slowdown.isEmpty() && clients.isEmpty() && members.isEmpty()) {
            members = MemberRules.find(timeline, slice, MemberRules.Level.MILD, slowdown);
        }
        List<Symptom> symptoms = new ArrayList<>(checks);
        symptoms.addAll(members);
        symptoms.addAll(clients);
        boolean isExplained = !members.isEmpty()
                || !clients.isEmpty()
                || slice.minutes().stream().anyMatch(minute -> minute.vitals().getStatesCount() > 0);
        if (!slowdown.isEmpty() && !isExplained) {
            symptoms.add(new Symptom(
                    "unexplained-latency",
                    Map.of(),
                    slice.startMillis(),
                    0,
                    "Calls were slow, and no client, disk, link or process explains that.",
                    "At " + slice.time() + ", " + slowdown,
                    _ -> Advice.top(slice)));
        }
        symptoms.addAll(ErrorRules.find(timeline, slice, isExplained || !slowdown.isEmpty()));
        return symptoms;
    }
}
