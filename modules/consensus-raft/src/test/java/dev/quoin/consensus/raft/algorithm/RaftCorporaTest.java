package dev.quoin.consensus.raft.algorithm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.consensus.raft.algorithm.corpora.Corpora;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Compares the algorithm's messages, states, entries and results with the test corpora of etcd-io/raft. The wording of
 * log lines and errors is not compared. Skipped if the corpora are absent.
 */
@Tag("full")
class RaftCorporaTest {
    private static final AtomicInteger PASSED = new AtomicInteger();
    private static final int FILES = 41;

    @TestFactory
    Stream<DynamicTest> matchesEveryCorpusFile() {
        Optional<Path> directory = Corpora.directory();
        assumeTrue(directory.isPresent(), "raft corpora are absent: set " + Corpora.LOCATION + " to their directory");
        List<Path> interaction = Corpora.files(directory.get(), "interaction");
        List<Path> quorum = Corpora.files(directory.get(), "quorum");
        List<Path> confchange = Corpora.files(directory.get(), "confchange");
        assertThat(interaction).hasSize(28);
        assertThat(quorum).hasSize(4);
        assertThat(confchange).hasSize(9);
        return Stream.of(interaction, quorum, confchange)
                .flatMap(List::stream)
                .map(file -> DynamicTest.dynamicTest(name(file), () -> run(file)));
    }

    @AfterAll
    static void report() {
        if (Corpora.directory().isPresent()) {
            System.out.println("raft corpora: " + PASSED.get() + " of " + FILES + " files");
        } else {
            System.out.println("raft corpora: skipped, set " + Corpora.LOCATION + " to their directory");
        }
    }

    private static String name(Path file) {
        return file.getParent().getFileName() + "/" + file.getFileName();
    }

    private static void run(Path file) {
        Corpora.run(file, RaftNode::randomizedElectionTimeout);
        PASSED.incrementAndGet();
    }
}
