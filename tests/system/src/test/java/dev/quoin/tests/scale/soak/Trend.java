package dev.quoin.tests.scale.soak;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Compares a member's use of a resource in the first and the last third of the samples after the warm-up. It uses
 * medians, so that a spike or the phase of a compaction cycle does not decide the verdict.
 */
record Trend(String member, Resource resource, double early, double late) {
    private static final double TOLERATED_GROWTH = 0.1;

    /** Returns the trend of each resource of each member. */
    static List<Trend> of(List<Sample> samples, Duration warmUp) {
        List<Trend> trends = new ArrayList<>();
        Sample.byMember(samples).forEach((member, series) -> {
            List<Sample> steady = series.stream()
                    .filter(sample -> sample.second() >= warmUp.toSeconds())
                    .toList();
            if (steady.size() < 2) {
                throw new IllegalArgumentException(member + " has fewer than 2 samples after the warm-up of " + warmUp);
            }
            int window = Math.ceilDiv(steady.size(), 3);
            List<Sample> early = steady.subList(0, window);
            List<Sample> late = steady.reversed().subList(0, window);
            for (Resource resource : Resource.values()) {
                trends.add(new Trend(member, resource, median(early, resource), median(late, resource)));
            }
        });
        return trends;
    }

    /** Returns the highest late value that counts as flat. */
    double limit() {
        return early + Math.max(early * TOLERATED_GROWTH, resource.noise);
    }

    boolean grows() {
        return late > limit();
    }

    private static double median(List<Sample> window, Resource resource) {
        double[] sorted =
                window.stream().mapToDouble(s -> s.value(resource)).sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }
}
