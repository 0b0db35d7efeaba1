package dev.quoin.tests.harness;

import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * The knobs with which a few requests begin history generations and overflow the record cache. A test that uses them
 * must check that it has reached these structures, because generations begin only after some compactions.
 */
public final class TinyStructures {
    /** The capacity of the record cache. It then holds only records of less than about 200 bytes. */
    public static final int CACHE_BYTES = 4000;

    /** The value of {@code -Dquoin.tuning}. */
    public static final String KNOBS =
            "core.generation-bytes=1,core.verify-record-cache=1,core.record-cache-bytes=" + CACHE_BYTES;

    private static final String GENERATIONS = "quoin_store_history_generations";

    private TinyStructures() {}

    /** Sets the knobs for the later starts of a member. etcd ignores them, but an earlier release refuses them. */
    public static NodeSpec enable(NodeSpec spec) {
        return spec.environment("QUOIN_JAVA_OPTS", Command.javaOptionsWith("-Dquoin.tuning=" + KNOBS));
    }

    /** Returns the number of generations of a running member. */
    public static long generations(Ports ports) {
        return metrics(ports).sum(GENERATIONS);
    }

    /** Returns the hits in the record cache of a running member. */
    public static long cacheHits(Ports ports) {
        return metrics(ports).sum("quoin_record_cache_hits_total");
    }

    /** Returns true if a running member is of a release that has generations. */
    public static boolean supportsGenerations(Ports ports) {
        return metrics(ports).lines().stream().anyMatch(line -> line.startsWith(GENERATIONS));
    }

    private static Metrics metrics(Ports ports) {
        try {
            return Metrics.of(ports.client());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
