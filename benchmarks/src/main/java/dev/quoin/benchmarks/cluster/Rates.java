package dev.quoin.benchmarks.cluster;

import org.jspecify.annotations.Nullable;

/**
 * The size of a cluster, and its operations per second.
 *
 * @param replacements the pods that are replaced per second
 */
record Rates(int nodes, int pods, double leaseUpdates, double nodeUpdates, double replacements, double gets) {
    private static final int[] NODES = {0, 5_000, 15_000, 30_000};
    private static final int[] PODS = {0, 150_000, 225_000, 300_000};
    private static final int[] REPLACEMENTS = {0, 50, 120, 200};
    private static final int[] GETS = {0, 400, 950, 1_600};

    private static final double LEASE_SECONDS = 10;
    private static final double NODE_STATUS_SECONDS = 300;
    private static final int IDLE_LEASES = 70;

    /** The shortest life of a pod. It is longer than a replacement, so that two replacements never share a pod. */
    private static final int MIN_POD_SECONDS = 10;

    /**
     * Returns the rates of a cluster. A cluster with 0 nodes is an idle control plane, which only renews a few Leases.
     *
     * @param wantedPods the number of stored pods, or null for the usual number
     */
    static Rates of(int nodes, @Nullable Integer wantedPods) {
        double replacements = interpolate(REPLACEMENTS, nodes);
        int pods = wantedPods != null ? wantedPods : (int) interpolate(PODS, nodes);
        int leases = nodes == 0 ? IDLE_LEASES : nodes;
        return new Rates(
                leases,
                Math.max(pods, (int) Math.ceil(replacements * MIN_POD_SECONDS)),
                leases / LEASE_SECONDS,
                nodes / NODE_STATUS_SECONDS,
                replacements,
                interpolate(GETS, nodes));
    }

    /** Interpolates linearly. The last segment extends beyond the table. */
    private static double interpolate(int[] values, int nodes) {
        int upper = 1;
        while (upper < NODES.length - 1 && nodes > NODES[upper]) {
            upper++;
        }
        double share = (double) (nodes - NODES[upper - 1]) / (NODES[upper] - NODES[upper - 1]);
        return values[upper - 1] + share * (values[upper] - values[upper - 1]);
    }
}
