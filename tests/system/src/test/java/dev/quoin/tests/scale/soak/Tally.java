package dev.quoin.tests.scale.soak;

import dev.quoin.tests.harness.Table;
import io.grpc.StatusRuntimeException;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;

/** Counts successful activities and failed calls. Thread-safe. */
final class Tally {
    private final Map<Activity, Long> successes = new ConcurrentSkipListMap<>();
    private final Map<Activity, Long> lastSuccessNanos = new ConcurrentHashMap<>();
    private final Map<String, Long> errors = new ConcurrentSkipListMap<>();

    void succeeded(Activity activity) {
        successes.merge(activity, 1L, Long::sum);
        lastSuccessNanos.put(activity, System.nanoTime());
    }

    /** Runs an action, and counts a gRPC error instead of throwing it. Elections and overload cause such errors. */
    void attempt(Runnable action) {
        try {
            action.run();
        } catch (StatusRuntimeException e) {
            String description = String.valueOf(e.getStatus().getDescription());
            // Cut off durations and addresses, which would make every error unique.
            errors.merge(e.getStatus().getCode() + ": " + description.split("[0-9\\[]", 2)[0], 1L, Long::sum);
        }
    }

    /** Returns the activities that have not succeeded since a value of {@link System#nanoTime}. */
    Set<Activity> missingSince(long nanos) {
        Set<Activity> missing = EnumSet.allOf(Activity.class);
        lastSuccessNanos.forEach((activity, last) -> {
            if (last - nanos >= 0) {
                missing.remove(activity);
            }
        });
        return missing;
    }

    void print() {
        Table table = new Table("activity or error", "count");
        successes.forEach((activity, count) ->
                table.row(activity.name().toLowerCase(Locale.ROOT).replace('_', ' '), count.toString()));
        errors.forEach((error, count) -> table.row(error, count.toString()));
        table.print("Workload");
    }
}
