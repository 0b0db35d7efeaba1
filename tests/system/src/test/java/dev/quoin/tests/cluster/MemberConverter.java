package dev.quoin.tests.cluster;

import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.ServerProgram;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Replaces an etcd member with a Quoin member or the reverse, following docs/migration.md.
 *
 * @param oldest the oldest etcd version in the cluster
 */
record MemberConverter(String oldest) {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /**
     * Converts a stopped member's data to the format of the given server program, and configures the member to run that
     * program. Does not start the member.
     *
     * @param flags more flags for {@code quoinutl}
     */
    void replace(Member member, ServerProgram by, String... flags) {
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
        words.addAll(List.of(flags));
        new Command(words).run("", TIMEOUT).expectSuccess();
        member.spec().program(by).flag("--data-dir", to.toString());
    }
}
