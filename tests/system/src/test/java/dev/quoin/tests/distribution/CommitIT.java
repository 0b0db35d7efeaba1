package dev.quoin.tests.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a build names its commit. */
@Tag("gate")
class CommitIT {
    @TempDir
    private Path directory;

    @Test
    void versionAndLogNameTheSameBuild() throws Exception {
        Tree tree = Tree.built();
        List<String> lines =
                Outcome.of(tree.command("--version")).output().lines().toList();
        // A source archive may have been copied without its history.
        boolean hasHistory = Files.exists(Path.of("../../.git"));
        assertThat(lines.get(1)).matches(hasHistory ? "Git SHA: [0-9a-f]{8}(-dirty)?" : "Git SHA: .+");
        String fields = "\"git-sha\":\"%s\",\"quoin-version\":\"%s\""
                .formatted(lines.get(1).split(": ")[1], lines.getLast().split(": ")[1]);
        try (RunningNode node = RunningNode.start(tree.command("--data-dir=" + directory.resolve("data")))) {
            assertThat(node.log()).anyMatch(line -> line.contains(fields));
        }
    }

    @Test
    void recordsTheCommitOfACheckoutOrAnExportButNeverThatOfAnOuterRepository() throws Exception {
        ProcessBuilder script = new ProcessBuilder(
                "sh", "-ec", """
                script=distribution/src/assembly/record-commit
                show() { echo 'Git SHA: Not provided' >../out && sh "$1/$script" ../out && cat ../out; }
                git init -q sources && cd sources
                tar -C "$0" -cf - .gitattributes $script | tar -xf -
                git add . && git -c user.name=test -c user.email=test@example.com commit -qm first
                git rev-parse HEAD
                show .
                mkdir export copy && git archive HEAD | tar -C export -xf - && cp -R distribution copy
                show .
                show export
                show copy
                """, Path.of("../..").toRealPath().toString());
        Outcome outcome = Outcome.of(script.directory(directory.toFile()));
        assertThat(outcome.exitCode()).as(outcome.errors()).isZero();
        String line = "Git SHA: " + outcome.output().substring(0, 8);
        assertThat(outcome.output().lines().skip(1))
                .containsExactly(line, line + "-dirty", line, "Git SHA: Not provided");
    }
}
