package dev.quoin.tests.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Replays the seeds and the past findings of each fuzzer, without Jazzer. */
@Tag("full")
@Tag("gate")
final class CorpusTest {
    private static final Duration HANG = Duration.ofSeconds(60);

    @ParameterizedTest
    @EnumSource
    void corpusHasNoFinding(Fuzzer fuzzer) throws Exception {
        Target target = fuzzer.target();
        Oracle oracle = new Oracle(target);
        List<byte[]> seeds = target.seeds();
        assertThat(seeds).isNotEmpty();
        for (int i = 0; i < seeds.size(); i++) {
            replay(oracle, seeds.get(i), fuzzer + " seed " + i);
        }
        List<Path> findings = fuzzer.pastFindings(Path.of(""));
        // Only these fuzzers have no directory in the corpus.
        if (fuzzer != Fuzzer.PEER && fuzzer != Fuzzer.CHUNK) {
            assertThat(findings).as("the files in corpus/%s", fuzzer).isNotEmpty();
        }
        for (Path finding : findings) {
            replay(oracle, Files.readAllBytes(finding), finding.toString());
        }
    }

    private static void replay(Oracle oracle, byte[] input, String name) {
        assertThatCode(() -> assertTimeoutPreemptively(HANG, () -> oracle.check(input)))
                .as(name)
                .doesNotThrowAnyException();
    }
}
