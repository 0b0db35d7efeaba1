package dev.quoin.consensus.raft.algorithm;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.consensus.raft.algorithm.corpora.Corpora;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the algorithm's messages, states, entries and results with the test corpora of etcd-io/raft. The wording of
 * log lines and errors is not compared. Skipped only if {@link Corpora#LOCATION} is not set.
 */
@Tag("full")
@Tag("gate")
class RaftCorporaTest {
    private static final AtomicInteger PASSED = new AtomicInteger();
    private static final int FILES = 41;

    @TestFactory
    Stream<DynamicTest> matchesEveryCorpusFile() {
        Optional<String> location = Corpora.location();
        assumeTrue(location.isPresent(), "raft corpora are absent: set " + Corpora.LOCATION + " to their directory");
        return Corpora.files(location.get()).stream().map(file -> DynamicTest.dynamicTest(name(file), () -> run(file)));
    }

    @Test
    void wrongLocationFails(@TempDir Path directory) throws IOException {
        Files.createFile(Files.createDirectory(directory.resolve("interaction")).resolve("only.txt"));
        for (String location : List.of("", directory.resolve("missing").toString(), directory.toString())) {
            assertThatThrownBy(() -> Corpora.files(location))
                    .isInstanceOf(AssertionError.class)
                    .hasMessageStartingWith(Corpora.LOCATION + " is '" + location + "', but ");
        }
    }

    @AfterAll
    static void report() {
        if (Corpora.location().isPresent()) {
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
