package dev.quoin.benchmarks.cli;

import dev.quoin.benchmarks.compare.Plan;
import dev.quoin.benchmarks.load.LoadShape;
import dev.quoin.benchmarks.load.Workload;
import dev.quoin.benchmarks.report.Report;
import dev.quoin.benchmarks.sample.DataSample;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Describes the load that ran. Programs read the names of these settings from the JSON report. */
final class LoadDescription {
    private LoadDescription() {}

    private static String authentication(Plan plan) {
        String except = plan.withoutAuth().isEmpty() ? "" : "; off at " + String.join(", ", plan.withoutAuth());
        return plan.auth() ? "on; every request carries a token" + except : "off";
    }

    /** Returns the settings that the report lists. */
    static Map<String, String> of(Plan plan) {
        List<LoadShape> shapes =
                plan.workloads().stream().map(w -> w.shape(plan.shape())).toList();
        LoadShape shape = shapes.contains(plan.shape()) ? plan.shape() : shapes.getFirst();
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("members of each server", Integer.toString(plan.members()));
        facts.put("authentication", authentication(plan));
        facts.put("connections", Integer.toString(shape.connections()));
        facts.put(
                "clients",
                shape.clients() + ", each with one request under way (lists: " + Workload.LIST.clients(shape.clients())
                        + ")");
        if (shape.rate() > 0) {
            facts.put("most requests/s", Long.toString(shape.rate()));
        }
        facts.put("watchers", Integer.toString(shape.watchers()));
        facts.put("value", value(shape));
        facts.put("keys", Long.toString(shape.keys()));
        for (Workload workload : plan.workloads()) {
            LoadShape own = workload.shape(plan.shape());
            if (!own.equals(shape)) {
                facts.put(
                        workload.text() + " instead uses",
                        own.clients() + " clients on " + own.connections() + " connections, " + own.keys()
                                + " keys, and values of " + value(own)
                                + (own.rate() == shape.rate()
                                        ? ""
                                        : ", at " + (own.rate() == 0 ? "full speed" : own.rate() + " requests/s")));
            }
        }
        facts.put("rounds", plan.rounds() + ", every server once in each");
        facts.put("first requests after a start, apart", Long.toString(plan.coldRequests()));
        facts.put("load by 300 clients before the warm-up", text(plan.busy()));
        facts.put("warm-up", text(plan.warmUp()));
        if (plan.maxWarmUp().compareTo(plan.warmUp()) > 0) {
            facts.put("warm-up while JIT compilers are busy", "at most " + text(plan.maxWarmUp()));
        }
        if (plan.mode() != Plan.Mode.FRESH) {
            facts.put("turns", "in random order; all servers keep running, and their CPU time between turns counts");
        }
        facts.put(
                "measured",
                "at most " + text(plan.time())
                        + (plan.requests() == Long.MAX_VALUE ? "" : " or " + plan.requests() + " requests"));
        facts.put(
                "workloads",
                plan.workloads().stream()
                        .map(w -> w.text() + " (" + w.description() + ")")
                        .collect(Collectors.joining(", ")));
        DataSample sample = plan.sample();
        if (sample != null) {
            describeSample(sample, shape, facts);
        }
        return facts;
    }

    private static void describeSample(DataSample sample, LoadShape shape, Map<String, String> facts) {
        List.of("watchers", "value", "keys").forEach(facts::remove);
        facts.put("authentication", "as in the snapshot; mutual TLS with a certificate of root");
        facts.put(Report.DATA + "snapshot", String.format(Locale.ROOT, "%,.1f MiB", sample.fileBytes() / 1048576.0));
        facts.put(Report.DATA + "writes", sample.describeWrites());
        facts.put(
                Report.ASSUMED + "rate",
                shape.rate() + " requests/s (--rate), of which " + shape.writePercent()
                        + "% are writes (--write-percent)");
        facts.put(
                Report.ASSUMED + "reads",
                "linearizable gets, spread evenly over " + sample.keys().size()
                        + " of the current keys; no lists or watches during the load");
        facts.put(
                Report.ASSUMED + "writes",
                "one key per request, in random order, without comparisons or compactions; "
                        + "the sample repeats, which favors backends that compress");
        facts.put(
                Report.ASSUMED + "deletions",
                "each removes one key that the load has created, or creates an empty one while too few exist");
        facts.put(
                Report.ASSUMED + "updates",
                "the first update of a key that the snapshot no longer has creates it, and that key is never deleted");
        facts.put(
                Report.ASSUMED + "operations",
                "after the load, each round deletes up to 10,000 short-lived keys, lists 20 pages, compacts, and lists again");
        facts.put(Report.ASSUMED + "leases", "restored leases are renewed, so no key expires");
        facts.put(Report.ASSUMED + "disk use", "a store with over 10% of free pages is defragmented after the restore");
    }

    private static String value(LoadShape shape) {
        return shape.valueBytes() + (shape.compressible() ? " bytes that compress" : " bytes that do not compress");
    }

    private static String text(Duration time) {
        return time.toMillis() / 1000.0 + " s";
    }
}
