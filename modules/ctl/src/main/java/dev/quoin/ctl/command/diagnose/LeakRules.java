package dev.quoin.ctl.command.diagnose;

import static dev.quoin.ctl.command.cost.Display.number;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.cost.CostRow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds watches and leases whose number keeps growing. A large number that is steady is not a leak. */
final class LeakRules {
    /** A rollout or a reconnection can raise the counts of two consecutive minutes. */
    private static final int MIN_RISES = 3;

    /** Growth that has ended is reported only if it lasted longer than a slow rollout. */
    private static final int MIN_ENDED_RISES = 15;

    private static final int MIN_GROWTH = 100;
    private static final double MIN_RISE_PER_SECOND = 0.05;

    /** The last rise must be this share of the median one, or else the growth is leveling off. */
    private static final double STEADY_SHARE = 0.25;

    /** A current minute that is shorter need not show a rise. */
    private static final long BRIEF_MILLIS = 15_000;

    private LeakRules() {}

    /** The counts at the end of a minute, without those of a member's earlier process. */
    private record Count(Slice slice, Rows rows, double value) {}

    static List<Symptom> find(Timeline timeline) {
        List<Symptom> symptoms = new ArrayList<>();
        find(timeline, "watches", CostRow::getWatches, symptoms);
        find(timeline, "leases", CostRow::getLeases, symptoms);
        return symptoms;
    }

    private static void find(
            Timeline timeline, String things, ToDoubleFunction<CostRow> gauge, List<Symptom> symptoms) {
        Map<Party, List<Count>> rising = new LinkedHashMap<>();
        // After a restart, a member counts a client's leases and watches from 0 again.
        Map<Party, Double> beforeRestart = new HashMap<>();
        Slice before = null;
        for (Slice slice : timeline.slices()) {
            Rows all = new Rows(
                    slice.byMember().values().stream()
                            .flatMap(minute -> minute.costs().getRowsList().stream())
                            .toList(),
                    slice.rows().seconds());
            Map<Party, Rows> held =
                    all.where(row -> gauge.applyAsDouble(row) > 0).groupBy(Party::owner);
            boolean isBrief = slice.equals(timeline.slices().getLast())
                    && timeline.nowMillis() - slice.startMillis() < BRIEF_MILLIS;
            if (slice.minutes().stream().anyMatch(minute -> minute.startedWithin(Slice.MINUTE_MILLIS / 4))) {
                rising.forEach((party, run) -> beforeRestart.merge(party, run.getLast().value, Math::max));
            }
            Map<Party, List<Count>> next = new LinkedHashMap<>();
            Slice start = before == null ? slice : before;
            held.forEach((party, rows) -> {
                Count count = new Count(slice, rows, rows.sum(gauge));
                List<Count> run = rising.getOrDefault(party, List.of(new Count(start, rows, 0)));
                double rise = count.value - run.getLast().value;
                if (rise >= MIN_RISE_PER_SECOND * all.seconds()) {
                    next.put(
                            party, Stream.concat(run.stream(), Stream.of(count)).toList());
                    rising.remove(party);
                } else if (isBrief && rise >= 0) {
                    next.put(party, run);
                    rising.remove(party);
                } else {
                    next.put(party, List.of(count));
                }
            });
            rising.forEach((party, run) ->
                    report(run, MIN_ENDED_RISES, beforeRestart.getOrDefault(party, 0.0), things, gauge, symptoms));
            rising.clear();
            rising.putAll(next);
            before = slice;
        }
        rising.values().removeIf(run -> !keepsItsPace(run));
        rising.forEach((party, run) ->
                report(run, MIN_RISES, beforeRestart.getOrDefault(party, 0.0), things, gauge, symptoms));
    }

    private static boolean keepsItsPace(List<Count> run) {
        double[] rates = IntStream.range(1, run.size())
                .mapToDouble(i -> (run.get(i).value - run.get(i - 1).value)
                        / run.get(i).rows.seconds())
                .toArray();
        return rates.length > 0 && rates[rates.length - 1] >= STEADY_SHARE * Timeline.median(DoubleStream.of(rates));
    }

    private static void report(
            List<Count> run,
            int minRises,
            double earlier,
            String things,
            ToDoubleFunction<CostRow> gauge,
            List<Symptom> symptoms) {
        Count last = run.getLast();
        // The first rise may be the client's start, so it does not count toward the growth.
        if (run.size() <= minRises || last.value - Math.max(earlier, run.get(1).value) < MIN_GROWTH) {
            return;
        }
        Party party = Party.of(last.rows, gauge);
        ByteString prefix = last.rows.mainPrefix(gauge);
        Count first = run.get(1);
        for (Count count : run.subList(1, run.size())) {
            symptoms.add(new Symptom(
                    "many-" + things,
                    party.subject(prefix),
                    count.slice.startMillis(),
                    0,
                    "A leak of " + things + Rows.under(prefix) + " by " + party.describe() + ".",
                    "Their number has risen in each minute, from " + number(first.value) + " at " + first.slice.time()
                            + " to " + number(last.value) + " at " + last.slice.time() + ".",
                    _ -> "Make that program " + (things.equals("watches") ? "cancel the watches" : "revoke the leases")
                            + " that it no longer needs."));
        }
    }
}
