package dev.quoin.benchmarks.profile;

import java.util.List;

/**
 * The CPU profile of a JVM under load.
 *
 * @param title the server and the workload
 * @param samples the number of stack samples
 * @param frames the share of each top-of-stack method, hottest first
 * @param layers the share of each layer; time in the JDK is charged to the calling layer
 * @param threads the share of each thread group
 */
public record CpuProfile(String title, long samples, List<Share> frames, List<Share> layers, List<Share> threads) {
    /** The percentage of the samples that belongs to one method, layer or thread group. */
    public record Share(String name, double percent) {}
}
