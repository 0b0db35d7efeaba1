package dev.quoin.tests.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the AOT caches contain the startup classes, and that training them does not touch a member's data. */
@Tag("aot-cache")
class StartCacheIT {
    /**
     * The maximum number of classes that may be loaded from jars instead of the AOT cache. Startup loads thousands of
     * classes. The JVM never caches some of them, and timing decides whether it caches a few others.
     */
    private static final int MAX_FROM_JARS = 10;

    /** The limit for a backend in a module layer, which the training runs only briefly. */
    private static final int MAX_FROM_JARS_WITH_LAYER = 50;

    @TempDir
    private Path directory;

    private final Tree tree = Tree.built();

    @Test
    @Tag("gate")
    void startupLoadsAlmostAllClassesFromAotCache() throws Exception {
        Path ofNode = directory.resolve("node.log");
        Path ofClient = directory.resolve("quoinctl.log");
        ProcessBuilder start = tree.command("--data-dir=" + directory.resolve("data"));
        try (RunningNode node = RunningNode.start(loggingClasses(start, ofNode))) {
            ProcessBuilder put =
                    script("quoinctl", "--endpoints=" + node.address(), "--command-timeout=60s", "put", "a", "1");
            assertThat(Outcome.of(loggingClasses(put, ofClient)).output()).isEqualTo("OK\n");
        }
        assertThat(fromJars(ofNode)).hasSizeLessThanOrEqualTo(MAX_FROM_JARS);
        assertThat(Files.readAllLines(ofNode)).noneMatch(line -> line.contains("org.bouncycastle.jcajce.provider."));
        assertThat(fromJars(ofClient)).hasSizeLessThanOrEqualTo(MAX_FROM_JARS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"lmdb", "mapdb"})
    @Tag("gate")
    void otherBackendsStartFromTheSameCache(String backend) throws Exception {
        Path log = directory.resolve("node.log");
        ProcessBuilder start = tree.command("--data-dir=" + directory.resolve("data"), "--backend=" + backend);
        try (RunningNode node = RunningNode.start(loggingClasses(start, log))) {
            ProcessBuilder put =
                    script("quoinctl", "--endpoints=" + node.address(), "--command-timeout=60s", "put", "a", "1");
            assertThat(Outcome.of(put).output()).isEqualTo("OK\n");
        }

        assertThat(fromJars(log).size()).isLessThanOrEqualTo(MAX_FROM_JARS_WITH_LAYER);
        assertThat(Files.readAllLines(log))
                .filteredOn(line -> line.matches(".* dev\\.quoin\\.backend\\." + backend + "\\.\\w+BackendProvider .*"))
                .singleElement()
                .asString()
                .contains("shared objects file");
    }

    /** No cache holds the code that links a foreign function, so the first large write would wait for it. */
    @Test
    @Tag("gate")
    void compressionLinksNoForeignFunctions() throws Exception {
        Path log = directory.resolve("node.log");
        ProcessBuilder start = tree.command("--data-dir=" + directory.resolve("data"));
        try (RunningNode node = RunningNode.start(loggingClasses(start, log))) {
            Path value = Files.writeString(directory.resolve("value"), "compressible".repeat(100_000));
            ProcessBuilder put = script(
                            "quoinctl", "--endpoints=" + node.address(), "--command-timeout=60s", "put", "a")
                    .redirectInput(value.toFile());
            // A new log is compressed after its first 4 MiB.
            for (int i = 0; i < 6; i++) {
                assertThat(Outcome.of(put).output()).isEqualTo("OK\n");
            }
        }

        assertThat(Files.readAllLines(log))
                .filteredOn(line -> line.contains(" com.github.luben.zstd."))
                .anyMatch(line -> line.contains(".ZstdCompressCtx "))
                .noneMatch(line -> line.contains(".ZstdBinding"));
    }

    @Test
    void tlsClassesComeFromAotCache() throws Exception {
        Path log = directory.resolve("node.log");
        ProcessBuilder start = tree.command(
                "--data-dir=" + directory.resolve("data"), "--auto-tls", "--listen-metrics-urls=https://127.0.0.1:0");
        RunningNode.start(loggingClasses(start, log)).close();
        assertThat(Files.readAllLines(log))
                .filteredOn(line -> line.contains(" io.netty.handler.ssl.SslContextBuilder "))
                .singleElement()
                .asString()
                .contains("shared objects file");
    }

    /** A member loads these classes only for a certificate that a CA has signed, and before it can join its peers. */
    @Test
    void certificationPathClassesComeFromAotCache() throws Exception {
        Path log = directory.resolve("node.log");
        RunningNode.start(loggingClasses(tree.command("--data-dir=" + directory.resolve("data")), log))
                .close();

        // The JVM loads all JDK classes of the cache at startup, even if the member does not use them.
        assertThat(Files.readAllLines(log))
                .filteredOn(line -> line.contains(" sun.security.provider.certpath.SunCertPathBuilder "))
                .singleElement()
                .asString()
                .contains("shared objects file");
    }

    /** The JDK constructs every declared provider when TLS starts, and the cache would hold their classes. */
    @Test
    void tlsPluginDeclaresNoSecurityProvider() {
        assertThat(ModuleFinder.of(tree.home().resolve("plugins/tls")).findAll())
                .flatMap(module -> module.descriptor().provides())
                .map(ModuleDescriptor.Provides::service)
                .isNotEmpty()
                .doesNotContain("java.security.Provider");
    }

    @Test
    void tlsClassesOfQuoinctlComeFromAotCache() throws Exception {
        Path log = directory.resolve("quoinctl.log");
        try (RunningNode node = RunningNode.start(tree.command("--data-dir=" + directory.resolve("data")))) {
            // The endpoint uses no TLS, but quoinctl builds the TLS context to validate the flag.
            ProcessBuilder put = script(
                    "quoinctl",
                    "--endpoints=http://" + node.address(),
                    "--insecure-skip-tls-verify",
                    "--command-timeout=60s",
                    "put",
                    "a",
                    "1");
            assertThat(Outcome.of(loggingClasses(put, log)).output()).isEqualTo("OK\n");
        }

        assertThat(Files.readAllLines(log))
                .filteredOn(line -> line.contains(" io.netty.handler.ssl.SslContextBuilder "))
                .singleElement()
                .asString()
                .contains("shared objects file");
    }

    /** Machine code for the build machine would crash on a CPU with fewer instructions. */
    @ParameterizedTest
    @ValueSource(strings = {"quoinctl", "quoinutl"})
    void cachesHoldNoMachineCode(String tool) throws Exception {
        ProcessBuilder command = script(tool, "--help");
        String options = "-XX:AOTMode=on -XX:+UnlockDiagnosticVMOptions -XX:+AOTAdapterCaching"
                + " -Xlog:aot+codecache+init:stderr";
        command.environment().put("QUOIN_JAVA_OPTS", options);

        Outcome outcome = Outcome.of(command);

        assertThat(outcome.exitCode()).as(outcome.errors()).isZero();
        assertThat(outcome.errors()).doesNotContain("AOT code entries");
    }

    @Test
    void trainingReadsOnlyPluginChoicesFromConfigFile() throws Exception {
        String settings = "backend: 'nosuch'\r\nheartbeat-interval: soon\r\ndata-dir: " + directory.resolve("data");
        Path file = Files.writeString(directory.resolve("quoin.yaml"), settings);
        Outcome outcome = Outcome.of(script("make-cache", "--config-file=" + file));
        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(outcome.errors()).contains("unknown backend \"nosuch\"").doesNotContain("soon");
        assertThat(directory.resolve("data")).doesNotExist();
    }

    /** The training ignores the log's address in these sources, and the plugin's default may name a real log. */
    @Test
    void trainingUsesOnlyALogThatFlagsDescribe() throws Exception {
        Path file = Files.writeString(directory.resolve("log.yaml"), "consensus: shared-log\nlog: folder\n");
        assertThat(Outcome.of(script("make-cache", "--config-file=" + file)).errors())
                .contains("needs a log");

        ProcessBuilder command = script("make-cache", "--consensus=shared-log");
        command.environment().put("QUOIN_LOG", "folder");
        assertThat(Outcome.of(command).errors()).contains("needs a log");

        // The path is a file, so the member reaches the log plugin and fails there.
        command.command().add("--folder-path=" + file);
        assertThat(Outcome.of(command).errors()).contains("--folder-path " + file);
    }

    private ProcessBuilder script(String name, String... arguments) {
        ProcessBuilder command = tree.command(arguments);
        command.command().set(0, tree.home().resolve("bin").resolve(name).toString());
        return command;
    }

    private static ProcessBuilder loggingClasses(ProcessBuilder command, Path log) {
        // If a launcher leaves Netty's leak detection on, its classes load in every run instead of at random.
        String options = "-Dio.netty.leakDetection.samplingInterval=1 -Xlog:class+load:file=" + log;
        command.environment().put("QUOIN_JAVA_OPTS", options);
        return command;
    }

    private static List<String> fromJars(Path log) throws IOException {
        List<String> loaded = Files.readAllLines(log);
        assertThat(loaded).anyMatch(line -> line.contains("dev.quoin.protocol.rpc.PutRequest"));
        return loaded.stream().filter(line -> line.endsWith(".jar")).toList();
    }
}
