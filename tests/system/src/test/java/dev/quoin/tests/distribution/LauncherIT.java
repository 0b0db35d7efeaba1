package dev.quoin.tests.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the launcher script and the contents of the distribution. */
@Tag("aot-cache")
@Tag("gate")
class LauncherIT {
    @TempDir
    private Path directory;

    private final Tree tree = Tree.built();

    @AfterEach
    void unlink() throws IOException {
        Tree.unlink(directory);
    }

    @Test
    void printsEtcdAndQuoinVersionsWithoutJava() throws Exception {
        ProcessBuilder command = tree.command("--version");
        command.environment().put("JAVA_HOME", "/nowhere");
        // This PATH has the tools that the script needs, but no java.
        Path bin = Files.createDirectory(directory.resolve("bin"));
        for (String tool : new String[] {"sh", "cat", "uname", "tr", "readlink", "dirname"}) {
            Files.createSymbolicLink(bin.resolve(tool), Path.of("/usr/bin", tool));
        }
        command.environment().put("PATH", bin.toString());
        Outcome outcome = Outcome.of(command);
        assertThat(outcome.exitCode()).isZero();
        assertThat(outcome.errors()).isEmpty();
        assertThat(outcome.output().lines())
                .hasSize(5)
                .satisfies(lines -> assertThat(lines.getFirst()).isEqualTo("etcd Version: 3.7.5"))
                .satisfies(lines -> assertThat(lines.getLast()).startsWith("Quoin Version: "))
                .anyMatch(line -> line.matches("Go OS/Arch: linux/.+"));
    }

    @Test
    void runsThroughSymlinkFromAnotherDirectory() throws Exception {
        Path link = Files.createSymbolicLink(
                directory.resolve("my-quoin"), tree.home().resolve("compat/bin/etcd"));
        Outcome outcome = Outcome.of(new ProcessBuilder(link.toString(), "--version").directory(directory.toFile()));
        assertThat(outcome.output()).startsWith("etcd Version: ");
    }

    /** {@code pgrep} and {@code ps -C} compare this name. */
    @ParameterizedTest
    @ValueSource(strings = {"bin/quoin", "compat/bin/etcd"})
    @EnabledOnOs(OS.LINUX)
    void memberHasTheProcessNameOfItsLauncher(String path) throws Exception {
        Path launcher = tree.home().resolve(path);
        ProcessBuilder command = tree.command("--data-dir=" + directory.resolve("data"));
        command.command().set(0, launcher.toString());
        try (RunningNode node = RunningNode.start(command)) {
            assertThat(Files.readString(Path.of("/proc/" + node.process().pid() + "/comm")))
                    .isEqualTo(launcher.getFileName() + "\n");
        }
    }

    /** If the build cannot assemble the archive's files, it falls back to others, which hide faults of the archive. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void memberRunsOnTheRuntimeAndLibrariesOfTheArchive() throws Exception {
        try (RunningNode node = RunningNode.start(tree.command("--data-dir=" + directory.resolve("data")))) {
            assertThat(Path.of("/proc/" + node.process().pid() + "/exe").toRealPath())
                    .startsWith(tree.home().resolve("runtime"));
        }
        for (Path jar : List.of(
                tree.jar("plugins/rocksdb", "rocksdbjni"),
                tree.jar("plugins/lmdb", "quoin-backend-lmdb"),
                tree.jar("lib", "zstd-jni"))) {
            try (ZipFile entries = new ZipFile(jar.toFile())) {
                assertThat(entries.stream().map(ZipEntry::getName)).noneMatch(name -> name.endsWith(".so"));
            }
        }
    }

    @Test
    void listsPluginsWithPathsAndFlags() throws Exception {
        Outcome outcome = Outcome.of(tree.command("plugins"));
        assertThat(outcome.exitCode()).isZero();
        assertThat(outcome.errors()).isEmpty();
        assertThat(outcome.output())
                .containsPattern(
                        "backend +rocksdb +\\S+ +dev.quoin.backend.rocksdb +plugins/rocksdb/quoin-backend-rocksdb-\\S+.jar")
                .containsPattern("consensus +raft +\\S+ +dev.quoin.consensus.raft +plugins/raft/")
                .containsPattern("transport +grpc +\\S+ +dev.quoin.transport.grpc +plugins/grpc/")
                .contains("--rocksdb-background-jobs <integer, 1 to 64>");
        assertThat(Outcome.of(tree.command("plugins", "--json")).output())
                .contains("\"kind\":\"backend\",\"name\":\"rocksdb\"", "\"state\":\"default\"", "\"vendor\":\"Quoin\"");
    }

    /** With {@code -XX:AOTMode=on}, the JVM exits if it cannot use the AOT cache. */
    @Test
    void aotCacheIsRelocatableAndIgnoredIfIncompatible() throws Exception {
        Tree moved = Tree.copyTo(directory.resolve("moved"));
        for (Tree place : List.of(tree, moved)) {
            ProcessBuilder strict = place.command("plugins");
            strict.environment().put("QUOIN_JAVA_OPTS", "-XX:AOTMode=on");
            assertThat(Outcome.of(strict)).extracting(Outcome::exitCode).isEqualTo(0);
        }
        ProcessBuilder other = tree.command("plugins");
        other.environment().put("QUOIN_JAVA_OPTS", "-XX:+UseG1GC");
        Outcome outcome = Outcome.of(other);
        assertThat(outcome.errors()).isEmpty();
        assertThat(outcome.output()).containsPattern("backend +rocksdb");
    }

    /** A managed database fails over by moving its name to another address. */
    @Test
    void cachesAddressesForOneSecondUnlessOverridden() throws Exception {
        ProcessBuilder command = tree.command("plugins");
        command.environment().put("QUOIN_JAVA_OPTS", "-XshowSettings:properties");
        assertThat(Outcome.of(command).errors()).contains("sun.net.inetaddr.ttl = 1\n");
        command.environment().put("QUOIN_JAVA_OPTS", "-XshowSettings:properties -Dsun.net.inetaddr.ttl=30");
        assertThat(Outcome.of(command).errors()).contains("sun.net.inetaddr.ttl = 30\n");
    }

    @Test
    void showsConfigurationWithSources() throws Exception {
        ProcessBuilder shown = tree.command("config", "--name=m1", "--backend=lmdb");
        shown.environment().put("ETCD_DATA_DIR", "/data/m1");
        assertThat(Outcome.of(shown).output())
                .containsPattern("name +m1 +flag")
                .containsPattern("data-dir +/data/m1 +ETCD_DATA_DIR")
                .containsPattern("initial-cluster +m1=http://localhost:2380 +default")
                .containsPattern("lmdb-max-size +64GiB +default")
                .doesNotContain("rocksdb-");
    }

    @Test
    void exportsEquivalentConfigurationFile() throws Exception {
        Outcome written = Outcome.of(tree.command("config", "--yaml", "--name=m1", "--backend=lmdb"));
        Path file = Files.writeString(directory.resolve("quoin.yaml"), written.output());
        assertThat(written.output()).contains("\nname: m1\n", "\n#lmdb-max-size: 64GiB\n");
        assertThat(Outcome.of(tree.command("config", "--config-file=" + file)).output())
                .containsPattern("name +m1 +file " + file)
                .containsPattern("backend +lmdb +file " + file);
        Files.writeString(file, "backend: stone\n");
        Outcome wrong = Outcome.of(tree.command("config", "--check", "--config-file=" + file));
        assertThat(wrong.exitCode()).isEqualTo(1);
        assertThat(wrong.messages())
                .containsExactly(
                        "quoin: " + file + ": unknown backend \"stone\" for --backend: found lmdb, mapdb, rocksdb");
    }

    /**
     * With these young generation sizes, the heap has no space for the objects in the AOT cache. The JVM must still
     * start.
     */
    @ParameterizedTest
    @ValueSource(strings = {"-Xmn96m", "-Xmn31m", "-XX:NewSize=96m"})
    void acceptsYoungGenerationSizes(String option) throws Exception {
        ProcessBuilder command = tree.command("plugins");
        command.environment().put("QUOIN_JAVA_OPTS", option);
        Outcome outcome = Outcome.of(command);
        assertThat(outcome.exitCode()).as(outcome.toString()).isZero();
        assertThat(outcome.output()).containsPattern("backend +rocksdb");
    }

    /** Plugins that share a library must ship identical files, because Java loads the first copy that it finds. */
    @Test
    void duplicateModulesAreIdentical() throws IOException {
        Map<String, Path> whereIs = new TreeMap<>();
        for (Path part : Tree.list(tree.home().resolve("plugins"))) {
            add(whereIs, part);
        }
        add(whereIs, tree.home().resolve("lib"));
        assertThat(whereIs).hasSizeGreaterThan(20);
    }

    private static void add(Map<String, Path> whereIs, Path part) throws IOException {
        for (ModuleReference module : ModuleFinder.of(part).findAll()) {
            Path file = Path.of(module.location().orElseThrow());
            Path other = whereIs.put(module.descriptor().name(), file);
            if (other != null) {
                assertThat(file).hasSameBinaryContentAs(other);
            }
        }
    }
}
