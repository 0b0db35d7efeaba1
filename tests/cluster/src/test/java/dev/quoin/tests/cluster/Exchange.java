package dev.quoin.tests.cluster;

import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.ServerProgram;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Puts an etcd in place of a Quoin, or the other way round, as docs/migration.md says.
 *
 * @param oldest version of the etcds that run in this cluster
 */
record Exchange(String oldest) {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** Of a member that is stopped. It is not started again. */
    void replace(Member member, ServerProgram by) {
        Path from = member.spec().dataDir();
        Path to = Path.of(from + "+");
        List<String> words = new ArrayList<>();
        words.add(ServerProgram.underTest()
                .executable()
                .resolveSibling("quoinutl")
                .toString());
        words.addAll(
                by.isQuoin()
                        ? List.of("import", "--from-etcd", from.toString(), "--data-dir", to.toString())
                        : List.of(
                                "export",
                                "--data-dir",
                                from.toString(),
                                "--to-etcd",
                                to.toString(),
                                "--etcd-version",
                                oldest));
        new Command(words).run("", PATIENCE).expectSuccess();
        member.spec().program(by).flag("--data-dir", to.toString());
    }
}
