package dev.quoin.backup.restore;

import java.util.List;
import java.util.Optional;

/** Finds evidence in an archive that a cluster has written beyond the latest point that can be restored. */
public final class LaterWrites {
    private LaterWrites() {}

    /** Describes a timeline of the plan's history that ends at a higher revision than the plan, if there is one. */
    public static Optional<String> find(List<TimelineRange> ranges, RestorePlan plan) {
        long restorable = plan.point().revision();
        return ranges.stream()
                .filter(range -> range.timeline().name().equals(plan.timeline().name()))
                .flatMap(own ->
                        ranges.stream().filter(range -> range.historyName().equals(own.historyName())))
                .filter(range -> range.end().revision() > restorable)
                .findFirst()
                .map(range -> "the latest point has revision " + restorable + ", but timeline "
                        + range.timeline().name() + (range.bases().isEmpty() ? ", which has no complete base," : "")
                        + " reaches revision " + range.end().revision());
    }
}
