package dev.quoin.tests.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the {@code quoin} script in the repository root, using a stub build. */
@Tag("gate")
class CheckoutIT {
    @TempDir
    private Path root;

    @BeforeEach
    void createCheckout() throws IOException {
        script("quoin", Files.readString(Path.of("../../quoin")));
        Files.writeString(root.resolve("pom.xml"), "  <version>1</version>\n");
        Files.createDirectory(root.resolve(".mvn"));
        Files.copy(Path.of("../../.mvn/rebuild.sh"), root.resolve(".mvn/rebuild.sh"));
    }

    /**
     * The build creates the launcher long before it finishes. The presence of the launcher therefore does not prove
     * that the build is complete.
     */
    @Test
    void anInterruptedBuildIsRepeated() throws Exception {
        script("mvnw", """
                #!/bin/sh
                home=distribution/target/quoin-1
                mkdir -p $home/bin $home/runtime/bin
                cp entry $home/bin/quoin
                cp entry $home/runtime/bin/java
                [ -e before ] || { : >before; exit 130; }
                : >$home/complete
                """);
        script("entry", """
                #!/bin/sh
                ls "${0%/*}/.."
                """);
        assertThat(start().exitCode()).isEqualTo(1);
        Outcome second = start();
        assertThat(second.messages()).anyMatch(line -> line.contains("building it once"));
        assertThat(second.output().lines()).containsExactly("bin", "complete", "runtime");
        assertThat(start().errors()).isEmpty();
    }

    @Test
    void buildsAgainAfterASourceChangesExceptForCtl() throws Exception {
        Path source =
                Files.createDirectories(root.resolve("modules/core/src/main")).resolve("Source.java");
        Files.writeString(source, "first");
        script("mvnw", """
                #!/bin/sh
                home=distribution/target/quoin-1
                mkdir -p $home/bin $home/runtime/bin
                echo '[INFO] Building Quoin: core 1      [5/22]'
                for program in bin/quoin bin/quoinctl runtime/bin/java; do
                  printf '#!/bin/sh\\necho %s %s "$@"\\n' $program "$(cat modules/core/src/main/Source.java)" >$home/$program
                  chmod +x $home/$program
                done
                """);
        Outcome first = start();
        assertThat(first.errors()).contains("quoin: [5/22] core\n");
        assertThat(first.output().strip()).isEqualTo("bin/quoin first");

        Files.writeString(source, "second");
        Instant built = Files.getLastModifiedTime(root.resolve("distribution/target/built"))
                .toInstant();
        Files.setLastModifiedTime(source, FileTime.from(built.plusSeconds(2)));
        assertThat(start("ctl", "get", "a").output().strip()).isEqualTo("bin/quoinctl first get a");
        assertThat(start().output().strip()).isEqualTo("bin/quoin second");
    }

    /** Most Maven commands leave a complete distribution without a cache. */
    @Test
    void memberStartCreatesAMissingAotCache() throws Exception {
        String home = "distribution/target/quoin-1/";
        for (String directory : List.of("bin", "runtime/bin", "lib/aot")) {
            Files.createDirectories(root.resolve(home + directory));
        }
        for (String program : List.of("bin/quoin", "bin/quoinctl", "bin/make-cache", "runtime/bin/java")) {
            script(home + program, "#!/bin/sh\n");
        }
        Files.createFile(root.resolve("distribution/target/built"));
        Path pid = root.resolve("distribution/target/make-cache.pid");

        assertThat(start("--version").errors()).isEmpty();
        assertThat(start("ctl", "get", "a").errors()).isEmpty();
        Files.writeString(pid, ProcessHandle.current().pid() + "\n");
        assertThat(start().errors()).as("while another process creates it").isEmpty();
        Files.delete(pid);
        Path cache = Files.createFile(root.resolve(home + "lib/aot/raft+rocksdb.aot"));
        assertThat(start().errors()).isEmpty();

        Files.move(cache, cache.resolveSibling("quoinctl.aot"));
        assertThat(start("--name=a").errors()).contains("creating the AOT cache");
        assertThat(pid).isNotEmptyFile();
    }

    @Test
    void testCommandPrintsTheTotalsOfNewReportsOnly() throws Exception {
        for (String directory : List.of("tests", "distribution", "benchmarks", "tools", "modules/a/src/test/java")) {
            Files.createDirectories(root.resolve(directory));
        }
        script("tests/run", Files.readString(Path.of("../run")));
        script("mvnw", "#!/bin/sh\n");
        Files.createFile(root.resolve("modules/a/src/test/java/SomeTest.java"));
        Path report = Files.createDirectories(root.resolve("modules/a/target/surefire-reports"))
                .resolve("TEST-a.SomeTest.xml");
        Files.writeString(report, """
                <testsuite tests="0">
                  <testcase name="first"/>
                  <testcase name="second">
                    <skipped/>
                  </testcase>
                </testsuite>
                """);

        Files.setLastModifiedTime(report, FileTime.from(Instant.now().plusSeconds(3600)));
        Outcome fresh = start("test", "SomeTest");
        assertThat(fresh.output()).isEqualTo("Tests run: 2, Failures: 0, Errors: 0, Skipped: 1 -- in a.SomeTest\n");
        assertThat(fresh.exitCode()).isZero();

        Files.setLastModifiedTime(report, FileTime.from(Instant.EPOCH));
        Outcome stale = start("test", "SomeTest");
        assertThat(stale.output()).isEqualTo("quoin test: no test ran\n");
        assertThat(stale.exitCode()).isEqualTo(1);
    }

    @Test
    void testCommandFindsTheTestsOfEveryModule() throws Exception {
        List<String> modules = Pattern.compile("<module>(.*)</module>")
                .matcher(Files.readString(Path.of("../../pom.xml")))
                .results()
                .map(module -> module.group(1))
                .filter(module -> Files.exists(Path.of("../..", module, "src/test/java")))
                .toList();
        for (String module : modules) {
            Files.createFile(Files.createDirectories(root.resolve(module + "/src/test/java"))
                    .resolve("SomeTest.java"));
        }
        script("tests/run", Files.readString(Path.of("../run")));
        script("mvnw", "#!/bin/sh\necho \"$@\"\n");
        assertThat(start("test", "SomeTest").output().split("[ ,]")).containsAll(modules);
    }

    private Outcome start(String... arguments) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(root.resolve("quoin").toString());
        builder.command().addAll(List.of(arguments));
        return Outcome.of(builder);
    }

    private void script(String name, String text) throws IOException {
        Path file = Files.writeString(root.resolve(name), text);
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }
}
