package dev.quoin.ctl.command.diagnose;

import dev.quoin.ctl.command.cost.Display;
import dev.quoin.protocol.cost.CostRow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * Finds the clients that stand out. A client does so in a minute if its load exceeds both the {@link Load#floor} and 5
 * times that of the median client. If it does so nearly all the time, only the minutes far above its own usual load are
 * an incident.
 */
final class ClientRules {
    private static final double PEER_FACTOR = 5;
    private static final double SPIKE_FACTOR = 3;
    private static final double LEAK_FACTOR = 1.5;
    /** With fewer clients, the median does not show the normal load. */
    private static final int MIN_CLIENTS = 4;

    private static final int MIN_STEADY_MINUTES = 10;
    private static final double STEADY_SHARE = 0.9;
    /** A flood of writes that are smaller than this is not also reported as growth. */
    private static final int LARGE_WRITE_BYTES = 4096;

    private final Timeline timeline;
    private final long busyMinutes;
    /** The loads that a finding already explains. */
    private final Set<Explained> explained = new HashSet<>();

    /** A user at one address, or at all addresses if {@code address} is empty. */
    private record Actor(String user, String address) {}

    private record Explained(Load load, String user, long minute) {}

    private ClientRules(Timeline timeline) {
        this.timeline = timeline;
        this.busyMinutes = timeline.slices().stream()
                .filter(slice ->
                        slice.rows().stream().mapToLong(CostRow::getCalls).sum() >= slice.seconds())
                .count();
    }

    static List<Finding> find(Timeline timeline) {
        ClientRules rules = new ClientRules(timeline);
        List<Finding> findings = new ArrayList<>();
        for (Load load : Load.values()) {
            findings.addAll(rules.find(load, row -> new Actor(row.getUser(), row.getClient())));
            // A user can spread a load over so many addresses that none stands out.
            findings.addAll(rules.find(load, row -> new Actor(row.getUser(), "")));
        }
        return findings;
    }

    private List<Finding> find(Load load, Function<CostRow, Actor> actorOf) {
        Map<Actor, List<Activity>> outliers = new LinkedHashMap<>();
        for (Slice slice : timeline.slices()) {
            outliers(load, slice, actorOf).forEach((actor, activity) -> {
                boolean isNew = explained.add(new Explained(load, actor.user, slice.startMillis()));
                if (isNew || !actor.address.isEmpty()) {
                    outliers.computeIfAbsent(actor, _ -> new ArrayList<>()).add(activity);
                }
            });
        }
        List<Finding> findings = new ArrayList<>();
        outliers.values().forEach(minutes -> findings.addAll(judge(load, minutes)));
        return findings;
    }

    private Map<Actor, Activity> outliers(Load load, Slice slice, Function<CostRow, Actor> actorOf) {
        Map<Actor, List<CostRow>> rows = slice.rows().stream().collect(Collectors.groupingBy(actorOf));
        rows.replaceAll((actor, own) -> suspectRows(load, slice, actor, own));
        double divisor = load.isRate() ? slice.seconds() : 1;
        ToDoubleFunction<List<CostRow>> amountOf =
                own -> own.stream().mapToDouble(load::amount).sum() / divisor;
        double[] all = rows.values().stream().mapToDouble(amountOf).toArray();
        double threshold = Math.max(load.floor, all.length < MIN_CLIENTS ? 0 : PEER_FACTOR * Timeline.median(all));
        double total = amountOf.applyAsDouble(slice.rows());
        Map<Actor, Activity> outliers = new HashMap<>();
        rows.forEach((actor, own) -> {
            double amount = amountOf.applyAsDouble(own);
            if (amount >= threshold && !actor.user.equals(Display.OTHERS) && !actor.address.equals(Display.OTHERS)) {
                outliers.put(actor, new Activity(slice, own, amount, amount / total));
            }
        });
        return outliers;
    }

    /** Returns the rows of a client that count toward a load. */
    private List<CostRow> suspectRows(Load load, Slice slice, Actor actor, List<CostRow> own) {
        List<CostRow> loaded = own.stream().filter(row -> load.amount(row) > 0).toList();
        if (load == Load.GROWTH && explained.contains(new Explained(Load.WRITES, actor.user, slice.startMillis()))) {
            return loaded.stream()
                    .filter(row -> row.getWrittenBytes() >= LARGE_WRITE_BYTES * row.getCalls())
                    .toList();
        }
        if (load != Load.DELETION) {
            return loaded;
        }
        List<CostRow> ranges = loaded.stream()
                .filter(row -> row.getDeletedKeys() >= Load.MANY_KEYS * row.getCalls())
                .toList();
        // A client that deletes about as many keys as it puts, one at a time, is cleaning up after itself.
        long puts = own.stream()
                .filter(row -> row.getWrittenBytes() > 0)
                .mapToLong(CostRow::getCalls)
                .sum();
        boolean isCleaning = loaded.stream().mapToLong(CostRow::getDeletedKeys).sum() < 2 * puts;
        return ranges.isEmpty() && !isCleaning ? loaded : ranges;
    }

    private List<Finding> judge(Load load, List<Activity> minutes) {
        boolean isLasting = minutes.size() >= MIN_STEADY_MINUTES && minutes.size() >= STEADY_SHARE * busyMinutes;
        // The first minute is skipped, because the client may have been starting.
        boolean isLeaking = isLasting
                && load.isGauge()
                && minutes.getLast().amount() >= LEAK_FACTOR * minutes.get(1).amount();
        if (!isLasting || isLeaking) {
            return List.of(describe(load, minutes, false));
        }
        double usual =
                Timeline.median(minutes.stream().mapToDouble(Activity::amount).toArray());
        Map<Boolean, List<Activity>> byHeight =
                minutes.stream().collect(Collectors.groupingBy(minute -> minute.amount() >= SPIKE_FACTOR * usual));
        return byHeight.entrySet().stream()
                .map(group -> describe(load, group.getValue(), !group.getKey()))
                .toList();
    }

    private Finding describe(Load load, List<Activity> minutes, boolean isSteady) {
        Activity peak = minutes.stream()
                .max(Comparator.comparingDouble(Activity::amount))
                .orElseThrow();
        return new ClientText(timeline, load, minutes, peak).finding(isSteady);
    }
}
