package dev.quoin.packages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests the steps of {@code ./release} that need no build, in a new repository with a copy of the sources. */
@Tag("full")
@Tag("gate")
@EnabledOnOs(OS.LINUX)
class ReleaseStepsTest {
    /** Replaces the JDK download, the gate and the suites. A test fails while the file {@code ../fail} exists. */
    private static final String SHORT_TESTS = """
            echo 'echo "/jdk/${JDK:-first}"' >.mvn/get-jdk.sh
            echo '[ "$1" != --list ] || exec echo a b; echo "ran $*"; [ ! -e ../fail ]' >.ci/suite
            echo 'echo ran gate; [ ! -e ../edit ] || echo >>README.md' >.ci/run
            git commit -qam short
            """;

    private static final String RUN_TESTS = "distribution/release/run-tests";

    @TempDir
    private Path directory;

    @BeforeEach
    void copySources() throws Exception {
        Path root = Path.of("../..").toRealPath();
        assumeTrue(Files.exists(root.resolve(".git")), "a release needs a Git checkout");
        Files.createDirectory(directory.resolve("sources"));
        run("""
                git -C '%1$s' ls-files -zco --exclude-standard -- . ':!modules/*/src' ':!benchmarks/results' |
                  tar -C '%1$s' --null --ignore-failed-read -T - -cf - | tar -xf -
                git init -q && git config user.name test && git config user.email test@example.com
                git config gc.auto 0
                git add . && git commit -qm first
                """.formatted(root));
    }

    @Test
    void setsOneVersionInEveryBuildAndManifest() throws Exception {
        String snapshot =
                run("sed -n 's|^  <version>\\(.*\\)</version>|\\1|p' pom.xml").strip();
        run("distribution/release/set-version 9.8.7-rc1 https://example.com/quoin example.com/quoin");

        assertThat(run("git grep -lF %s -- ':!*.md' || :".formatted(snapshot))).isEmpty();
        assertThat(run("git grep -hE '^ *(image|version|appVersion): [a-z0-9]' deploy/kubernetes")
                        .lines())
                .hasSizeGreaterThan(5)
                .allMatch(line -> line.endsWith("9.8.7-rc1"));
        assertThat(run("git grep -h '<quoin.url>' -- '*pom.xml'").lines())
                .allMatch(line -> line.contains(">https://example.com/quoin<"));
        assertThat(run("grep -ho 'quoin-[0-9][0-9.]*' docs/kubernetes.md").lines())
                .containsOnly("quoin-9.8.7");

        run("git commit -qam release && distribution/release/set-version 9.8.8-SNAPSHOT");
        assertThat(run("git grep -lF 9.8.7-rc1 -- '*.xml' '*.kts' || :")).isEmpty();
        assertThat(run("git status --porcelain deploy")).isEmpty();
    }

    @Test
    void notesExplainVerificationAndLinkToTheTag() throws Exception {
        Files.writeString(directory.resolve("sources/CHANGELOG.md"), """
                ## 1.1.0
                - [Backup](docs/backup.md#restore) and [etcd](https://etcd.io)
                ## 1.0.0
                - Earlier
                """);

        assertThat(run("distribution/release/notes 1.1.0 https://example.com/quoin x86_64 gate site"))
                .containsSubsequence(
                        "have not passed for this release:** gate, site.",
                        run("git rev-parse HEAD").strip() + ", for Linux on x86_64.",
                        "gpg --verify SHA256SUMS.asc SHA256SUMS",
                        "[Backup](https://example.com/quoin/blob/v1.1.0/docs/backup.md#restore) and [etcd](https://etcd.io)")
                .doesNotContain("Earlier");
    }

    @Test
    void shippedManualHasNoDeadLink() throws Exception {
        run("distribution/release/set-version 9.8.7 https://example.com/quoin example.com/quoin");
        run("mkdir ../tools && tools/copy-manual ../tools 9.8.7");

        assertThat(run("""
                cd ../tools && grep -roE --include='*.md' '\\]\\([^):#]+[)#]' . | while IFS=: read -r page link; do
                  link=${link#??}
                  [ -e "${page%/*}/${link%?}" ] || echo "$page $link"
                done
                """)).isEmpty();
        assertThat(directory.resolve("tools/README.md"))
                .content()
                .contains("](https://example.com/quoin/blob/v9.8.7/tests/README.md)");
    }

    @Test
    void aResultCountsOnlyForItsCommitAndJdk() throws Exception {
        run(SHORT_TESTS);
        assertThat(run(RUN_TESTS + " a")).isEqualTo("ran a\n");
        assertThat(run(RUN_TESTS)).isEqualTo("ran gate\nran b\n");
        assertThat(run(RUN_TESTS + " --missing")).isEmpty();

        assertThat(run("JDK=second " + RUN_TESTS + " --missing")).isEqualTo("gate\na\nb\n");
        assertThat(run("git commit -q --allow-empty -m later && " + RUN_TESTS + " --missing"))
                .isEqualTo("gate\na\nb\n");
    }

    @Test
    void aFailureCancelsAPassAndStaysInTheReport() throws Exception {
        run(SHORT_TESTS + RUN_TESTS);
        assertThatThrownBy(() -> run("touch ../fail && " + RUN_TESTS + " a,b")).hasMessageContaining("failed: a,b");
        assertThat(run(RUN_TESTS + " --missing")).isEqualTo("a\nb\n");

        run("rm ../fail && " + RUN_TESTS);
        assertThat(run(RUN_TESTS + " --report")).containsSubsequence("a: passed", "a: failed", "a: passed");
    }

    @Test
    void recordsNothingIfTheCheckoutChanges() throws Exception {
        run(SHORT_TESTS);
        assertThatThrownBy(() -> run("touch ../edit && " + RUN_TESTS)).hasMessageContaining("was not recorded");
        assertThatThrownBy(() -> run(RUN_TESTS + " a")).hasMessageContaining("the checkout differs");
        assertThat(run(RUN_TESTS + " --report")).contains("gate: not run", "a: not run");
    }

    @Test
    void dryRunReportsAllMissingPrerequisitesTogether() throws Exception {
        run("git config --unset user.email && git config user.useConfigOnly true && : >.mvn/jdk.pin");
        assertThatThrownBy(() -> run("MAVEN_ARGS=-ntp ./release 1.0-beta --dry-run --url=none"
                        + " --image=https://example.com/quoin --image-base=oci:none"))
                .hasMessageContainingAll(
                        "missing: a version",
                        "missing: the project's HTTPS address",
                        "missing: the repository that users pull the image from",
                        "missing: an environment without MAVEN_ARGS",
                        "missing: a clean tree",
                        "missing: a Git identity",
                        "missing: a signing key",
                        "missing: the pinned JDK:",
                        "missing: the pinned JDK for",
                        "nothing was changed");
    }

    @Test
    void dryRunRefusesImageWithoutRepository() throws Exception {
        run(": >.mvn/jdk.pin");
        assertThatThrownBy(() -> run("./release 1.0.0 --dry-run --image=q --image-base=oci:none"))
                .hasMessageContaining("missing: the repository that users pull the image from");
    }

    @Test
    void dryRunReportsThatNoMemberCanStartOnOtherArchitecture() throws Exception {
        run(": >.mvn/jdk.pin && mkdir -p ../jdk/bin ../jdk/lib/server && : >../jdk/lib/server/libjvm.so");
        String dryRun = "./release 1.0.0 --dry-run --image-base=oci:none --other-java=../jdk";
        assertThatThrownBy(() -> run(dryRun)).hasMessageContaining("missing: an emulator");

        // The dynamic linker prints this warning, and continues.
        run(
                "echo '[ -z \"$LD_PRELOAD\" ] || echo cannot be preloaded >&2' >../jdk/bin/java && chmod +x ../jdk/bin/java");
        assertThatThrownBy(() -> run(dryRun)).hasMessageContaining("missing: libstdc++");

        run("echo : >../jdk/bin/java");
        assertThatThrownBy(() -> run(dryRun)).message().doesNotContain("missing: an emulator", "missing: libstdc++");
    }

    @Test
    void refusesArchiveWhoseRuntimeIsMissingOrCannotStartMember() throws Exception {
        run("mkdir -p ../q/bin ../q/runtime/bin && echo 'echo broken runtime; exit 1' >../q/bin/quoin");
        String tryArchive =
                "chmod -R +x ../q && tar -C .. -czf ../q.tgz q && distribution/release/try-archive ../q.tgz";
        assertThatThrownBy(() -> run(tryArchive)).hasMessageContaining("the archive has no Java runtime");

        run(": >../q/runtime/bin/java");
        assertThatThrownBy(() -> run(tryArchive)).hasMessageContainingAll("broken runtime", "the member did not start");
    }

    private String run(String script) throws Exception {
        return Shell.run(
                "env",
                "-i",
                "--chdir=" + directory.resolve("sources"),
                "PATH=" + System.getenv("PATH"),
                "HOME=" + directory,
                "GIT_CONFIG_NOSYSTEM=1",
                "sh",
                "-ec",
                script);
    }
}
