package dev.quoin.tests.compat.differential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.Seeds;
import dev.quoin.tests.harness.ServerProgram;
import dev.quoin.tests.harness.TinyStructures;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends the same random steps, covering the whole API, to the newest available etcd and to the server under test. Every
 * response, error and event must match. {@code -Dquoin.differential.seeds=100} sets the number of seeds, and
 * {@code -Dquoin.differential.first=…} sets the first seed. Odd seeds have a tiny record cache and tiny history
 * generations. {@code -Dquoin.differential.backend=…} selects a backend.
 */
@Tag("gate")
class DifferentialIT {

    private static final int SEEDS = Integer.getInteger("quoin.differential.seeds", 10);
    private static final long FIRST = Seeds.of("quoin.differential.first");
    private static final int STEPS = Integer.getInteger("quoin.differential.steps", 400);
    private static final int TRIES = Integer.getInteger("quoin.differential.tries", 60);

    /** The number of steps between comparisons of the watch events. */
    private static final int SETTLE_AFTER = 50;

    private static final int LIMIT = Integer.getInteger("quoin.differential.failures", 3);

    private static final String BACKEND = System.getProperty("quoin.differential.backend", "");

    @TempDir
    Path folder;

    private int pairs;
    private boolean hasTinyStructures;
    private Ports underTest;

    /** Records whether each seed with tiny structures has had generations and hits in the record cache. */
    private final List<Boolean> reached = new ArrayList<>();

    @Test
    void responsesMatchEtcd() throws IOException {
        assumeTrue(Peer.findOfServedVersion().isPresent(), Peer.tooOld());
        List<String> failures = new ArrayList<>();
        for (long seed = FIRST; seed < FIRST + SEEDS && failures.size() < LIMIT; seed++) {
            hasTinyStructures = seed % 2 != 0;
            Optional<Difference> found = talk(seed);
            if (found.isEmpty()) {
                System.out.println("seed " + seed + ": the same");
            } else {
                System.out.println("seed " + seed + " differs at step "
                        + found.get().steps().size() + ":\n" + found.get().last());
                Difference smallest = new Minimizer(this::replay, TRIES).minimize(found.get());
                failures.add("-Dquoin.differential.first=" + seed + ", step "
                        + found.get().steps().size() + ", with fewer steps:\n" + smallest.report());
                System.out.println(failures.getLast());
            }
        }
        assertThat(failures).isEmpty();
        // The compactions of a single seed may all fail or keep too much.
        if (reached.size() > 1) {
            assertThat(reached).as("seeds that reached the tiny structures").contains(true);
        }
        System.out.println(
                "differential: " + SEEDS + " seeds of " + STEPS + " steps from " + FIRST + " on, all the same");
    }

    private Optional<Difference> talk(long seed) throws IOException {
        try (Pair pair = pair()) {
            RequestStream stream = new RequestStream(seed);
            for (int i = 1; i <= STEPS; i++) {
                Optional<Difference> difference = pair.run(stream.next(pair.head()));
                if (difference.isEmpty() && (i % SETTLE_AFTER == 0 || i == STEPS)) {
                    difference = pair.settle();
                }
                if (difference.isPresent()) {
                    return difference;
                }
            }
            if (hasTinyStructures && ServerProgram.underTest().isQuoin()) {
                long generations = TinyStructures.generations(underTest);
                long hits = TinyStructures.cacheHits(underTest);
                System.out.println("seed " + seed + ": " + generations + " generations, " + hits + " cache hits");
                reached.add(generations > 0 && hits > 0);
            }
            return Optional.empty();
        }
    }

    private Optional<Difference> replay(List<Step> steps) {
        try (Pair pair = pair()) {
            for (Step step : steps) {
                Optional<Difference> difference = pair.run(step);
                if (difference.isPresent()) {
                    return difference;
                }
            }
            return pair.settle();
        }
    }

    private NodeSpec configure(NodeSpec spec) {
        underTest = spec.ports();
        if (!BACKEND.isEmpty()) {
            spec.flag("--backend", BACKEND);
        }
        return hasTinyStructures ? TinyStructures.enable(spec) : spec;
    }

    private Pair pair() {
        return new Pair(
                Peer.findNewest().orElseThrow().server(),
                ServerProgram.underTest(),
                this::configure,
                folder.resolve(Integer.toString(pairs++)));
    }
}
