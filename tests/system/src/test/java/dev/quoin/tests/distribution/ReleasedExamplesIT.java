package dev.quoin.tests.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the example plugins of a release, compiled from its sources against its jars. */
@Tag("gate")
class ReleasedExamplesIT {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"60597e31", "aee27cd3"})
    void loadAndServe(String commit) throws Exception {
        Tree release = release(commit);
        Outcome unpacked = Outcome.of(new ProcessBuilder(
                "sh", "-c", "git -C ../.. archive $0 examples | tar -x -C \"$1\"", commit, directory.toString()));
        assertThat(unpacked.exitCode()).as(unpacked.errors()).isZero();
        Path api = release.jar("lib", "quoin-api");
        Path support = release.jar("lib", "quoin-backend-support");
        build("auth-tokens", api);
        build("page", api);
        build("backend-memory", api, support);
        build("backend-sqlite", api, support, PluginBuild.library("sqlite-jdbc"));
        String plugins = "--plugin-dir=" + directory.resolve("plugins");
        Outcome listed = Outcome.of(Tree.built().command("plugins", plugins));
        assertThat(listed.errors()).isEmpty();
        assertThat(listed.output()).contains("auth-tokens.jar", "page.jar", "backend-memory.jar", "backend-sqlite.jar");
        for (String backend : List.of("memory", "sqlite")) {
            ProcessBuilder member =
                    Tree.built().command(plugins, "--backend=" + backend, "--data-dir=" + directory.resolve(backend));
            try (RunningNode node = RunningNode.start(member)) {
                node.put("a", "1");
                assertThat(node.range("a", "b").getCount()).isEqualTo(1);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"60597e31", "aee27cd3"})
    void copiesOfReleasedBundledPluginsServe(String commit) throws Exception {
        Tree release = release(commit);
        for (String name : List.of("rocksdb", "raft", "grpc", "http", "tls", "v2", "console")) {
            Path copy = Files.createDirectories(directory.resolve("plugins"));
            Outcome copied = Outcome.of(
                    new ProcessBuilder("cp", "-rL", release.plugin(name).toString(), copy.toString()));
            assertThat(copied.exitCode()).as(copied.errors()).isZero();
        }
        ProcessBuilder member = Tree.built()
                .command(
                        "--plugin-dir=" + directory.resolve("plugins"),
                        "--data-dir=" + directory.resolve("data"),
                        "--auto-tls",
                        "--enable-v2",
                        "--console");
        try (RunningNode node = RunningNode.start(member)) {
            assertThat(node.put("a", "1")).isEqualTo(2);
            assertThat(node.log())
                    .filteredOn(line -> line.contains("replaces the bundled plugin"))
                    .hasSizeGreaterThanOrEqualTo(7);
        }
    }

    private static Tree release(String commit) {
        Optional<String> home = Stream.of(System.getProperty("quoin.former", "").split(":"))
                .filter(path -> path.contains(commit))
                .findFirst();
        assumeTrue(home.isPresent(), "-Dquoin.former names no build of " + commit);
        return new Tree(Path.of(home.get()));
    }

    private void build(String example, Path api, Path... libraries) throws IOException {
        Path plugin = Files.createDirectories(directory.resolve("plugins").resolve(example));
        for (Path library : libraries) {
            Files.copy(library, plugin.resolve(library.getFileName()));
        }
        Path project = directory.resolve("examples").resolve(example);
        String classes = project.resolve("classes").toString();
        List<String> words = new ArrayList<>(List.of("-nowarn", "-d", classes, "--module-path", api + ":" + plugin));
        try (Stream<Path> files = Files.walk(project.resolve("src/main/java"))) {
            files.filter(Files::isRegularFile).forEach(file -> words.add(file.toString()));
        }
        ReleasedPlugin.run("javac", words);
        ReleasedPlugin.run(
                "jar", List.of("--create", "--file=" + plugin.resolve(example + ".jar"), "-C", classes, "."));
    }
}
