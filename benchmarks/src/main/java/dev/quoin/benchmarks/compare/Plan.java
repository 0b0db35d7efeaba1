package dev.quoin.benchmarks.compare;

import dev.quoin.benchmarks.load.LoadShape;
import dev.quoin.benchmarks.load.Workload;
import dev.quoin.benchmarks.sample.DataSample;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The measurements to run on each server.
 *
 * @param coldRequests the number of requests after startup that are measured separately; 0 for none
 * @param busy the duration of high-concurrency load before the warm-up; zero to skip it
 * @param warmUp the minimum duration of unmeasured load before each workload
 * @param maxWarmUp the duration up to which the warm-up continues while JIT compilers are busy
 * @param time the maximum duration of a measured phase
 * @param requests the maximum number of requests in a measured phase
 * @param idle how long to measure the server without load; zero to skip it
 * @param restart whether to measure a restart on the existing data at the end
 * @param superseded the number of revisions that a measured compaction removes
 * @param profile whether to repeat each workload under the profiler (JVM servers only)
 * @param members the number of members in each cluster
 * @param auth whether to enable authentication and send the load as a user
 * @param withoutAuth the labels of servers on which authentication stays disabled
 * @param folder the parent of the data directories
 * @param sample the snapshot that the servers start with, or null if they start empty
 */
public record Plan(
        List<Workload> workloads,
        LoadShape shape,
        Mode mode,
        int rounds,
        long coldRequests,
        Duration busy,
        Duration warmUp,
        Duration maxWarmUp,
        Duration time,
        long requests,
        Duration idle,
        boolean restart,
        long superseded,
        boolean profile,
        int members,
        boolean auth,
        List<String> withoutAuth,
        Path folder,
        @Nullable DataSample sample) {
    private static final int REHEARSAL_KEYS = 10_000;
    private static final Duration REHEARSAL = Duration.ofSeconds(3);

    /** The lifetime of the servers. */
    public enum Mode {
        /** All servers start once, and take turns. */
        TURNS,
        /** Like {@link #TURNS}, but omits the cold, startup and idle figures. */
        WARM_ONLY,
        /** Each server starts without data in each round, and runs alone. */
        FRESH
    }

    /** Validates the plan. Error messages name the offending option. */
    public Plan {
        workloads = List.copyOf(workloads);
        withoutAuth = List.copyOf(withoutAuth);
        if (!auth && !withoutAuth.isEmpty()) {
            throw new IllegalArgumentException("--without-auth requires --auth");
        }
        if (auth && coldRequests > 0) {
            throw new IllegalArgumentException("--auth and --cold cannot be combined: a restart invalidates the token");
        }
        if (!busy.isZero() && coldRequests > 0) {
            throw new IllegalArgumentException(
                    "--busy and --cold cannot be combined: --cold needs a freshly started server");
        }
        if (workloads.isEmpty()) {
            throw new IllegalArgumentException("--workload names no workload");
        }
        for (Workload workload : workloads) {
            if (workload.measuresMaintenance() && mode != Mode.FRESH) {
                throw new IllegalArgumentException("--keep-running does not support the workload " + workload.text());
            }
        }
        if (sample == null && workloads.contains(Workload.REPLAY)) {
            throw new IllegalArgumentException("the workload replay requires --snapshot");
        }
        if (rounds < 1) {
            throw new IllegalArgumentException("--rounds must be at least 1, not " + rounds);
        }
        if (coldRequests < 0) {
            throw new IllegalArgumentException("--cold must not be negative: " + coldRequests);
        }
        if (requests < 1) {
            throw new IllegalArgumentException("--requests must be at least 1, not " + requests);
        }
        if (members < 1) {
            throw new IllegalArgumentException("--members must be at least 1, not " + members);
        }
        if (superseded < 1) {
            throw new IllegalArgumentException("--superseded must be at least 1, not " + superseded);
        }
        if (time.isZero()) {
            throw new IllegalArgumentException("--duration must be more than 0");
        }
    }

    /** Returns a shortened plan that warms up the load generator's own JVM. */
    Plan generatorWarmUp() {
        long keys = Math.min(shape.keys(), Math.max(shape.listKeys(), REHEARSAL_KEYS));
        Duration brief = time.compareTo(REHEARSAL) < 0 ? time : REHEARSAL;
        return new Plan(
                workloads,
                shape.withKeys(keys),
                Mode.FRESH,
                1,
                0,
                Duration.ZERO,
                Duration.ZERO,
                Duration.ZERO,
                brief,
                Long.MAX_VALUE,
                Duration.ZERO,
                false,
                keys,
                false,
                members,
                auth,
                withoutAuth,
                folder,
                sample);
    }

    int roundsPerStart() {
        return mode == Mode.FRESH ? 1 : rounds;
    }

    /** Returns true if each workload begins with a turn that is reported as cold. */
    boolean hasColdTurn() {
        return mode == Mode.TURNS && sample == null && busy.isZero() && !warmUp.isZero();
    }

    /** Returns true if authentication is enabled on the given server. */
    boolean hasUsers(String label) {
        return auth && !withoutAuth.contains(label);
    }
}
