package dev.quoin.tests.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Assembles distributions from a recipe, with Maven's resolver and a repository in a directory. */
class RecipeIT {
    private static final String RECIPE = """
            parts: [consensus-raft, transport-grpc, backend-lmdb]
            plugins:
              - maven: com.example:treemap:1.0
              - path: hello.jar
            defaults:
              backend: treemap
              treemap-motto: by default
              memory: 300MB
            """;

    @TempDir
    private static Path directory;

    @TempDir
    private Path outputs;

    @BeforeAll
    static void publishPlugins() throws Exception {
        publish("parent", "<packaging>pom</packaging><licenses><license><name>Inherited</name></license></licenses>");
        String parent = "<parent>" + coordinates("parent") + "</parent>";
        Path library = checksum(PluginBuild.in(directory)
                .source("com/example/library/Library.java", "VERSION", " with library")
                .text("META-INF/licenses/library.txt", "The terms.")
                .jar(publish("library", parent)));
        String dependencies =
                "<dependencies><dependency>%s</dependency><dependency>%s<scope>provided</scope></dependency></dependencies>"
                        .formatted(coordinates("library"), coordinates("absent"));
        checksum(PluginBuild.treemap(
                        directory,
                        "config.text(\"motto\")",
                        "config.text(\"motto\") + com.example.library.Library.version() + System.getProperty(\"end\")")
                .against(library)
                .text("META-INF/quoin/jvm.options", "-Dend=!")
                .jar(publish("treemap", parent + dependencies)));
        PluginBuild.in(directory)
                .source("com/example/hello/Hello.java")
                .text("META-INF/LICENSE", "Terms without a name.")
                .text("META-INF/services/dev.quoin.api.transport.PagesProvider", "com.example.hello.Hello\n")
                .jar(directory.resolve("hello.jar"));
        Files.writeString(
                Files.createDirectory(directory.resolve(".m2")).resolve("settings.xml"),
                "<settings><mirrors><mirror><id>test</id><mirrorOf>*</mirrorOf><url>%s</url></mirror></mirrors></settings>"
                        .formatted(directory.resolve("repository").toUri()));
        Path resolver = Path.of("../../modules/resolver/target").toAbsolutePath();
        Path tools = Files.writeString(directory.resolve("tools"), """
                #!/bin/sh
                shift
                exec '%s/bin/java' -XX:TieredStopAtLevel=1 '-Duser.home=%s' -cp '%s/classes:%s/lib/*' dev.quoin.resolver.Main "$@"
                """.formatted(
                        System.getProperty("java.home"), directory, resolver, resolver));
        assertThat(tools.toFile().setExecutable(true)).isTrue();
    }

    @Test
    void twoAssembliesAreIdenticalAndServe() throws Exception {
        Path one = outputs.resolve("new/one");
        Path two = Files.createDirectory(outputs.resolve("the other"));
        Outcome first = assemble(RECIPE, one, "umask 022");
        assertThat(first.exitCode()).as(first.errors()).isZero();
        assertThat(first.errors()).containsPattern("no licence is known for .*plugins/hello.jar");
        assertThat(one.resolve("licences/OLDAP-2.8.txt")).content().startsWith("The OpenLDAP Public License");
        String otherHashCodes = "JAVA_TOOL_OPTIONS='-XX:+UnlockExperimentalVMOptions -XX:hashCode=3'";
        Outcome second = assemble(RECIPE, two, "umask 077; export TZ=Asia/Tokyo QUOIN_BACKEND=mapdb " + otherHashCodes);
        assertThat(second.exitCode()).as(second.errors()).isZero();
        Map<String, String> files = describe(one);
        assertThat(describe(two)).isEqualTo(files);
        assertThat(tar(two)).as("the hash of the tar file").isEqualTo(tar(one));

        assertThat(Files.readAllLines(one.resolve("SHA256SUMS")))
                .hasSize(files.size() - 1)
                .allSatisfy(line -> assertThat(files.get(line.substring(66))).startsWith(line.substring(0, 64)));
        assertThat(one.resolve("bill-of-materials.cdx.json"))
                .content()
                .contains("pkg:maven/com.example/library@1.0", "OpenJDK runtime")
                .contains(files.keySet().stream()
                        .filter(file -> file.matches("(lib|plugins)/.*\\.jar"))
                        .toList())
                .doesNotContain("rocksdbjni");
        assertThat(one.resolve("licences/parts.txt")).content().containsPattern("library +1.0 +Inherited");
        assertThat(one.resolve("licences/library-1.0/licenses-library.txt")).hasContent("The terms.");
        assertThat(one.resolve("recipe.yaml")).content().contains("com.example:treemap:1.0", "path: plugins/hello.jar");
        assertThat(first.output()).contains("omitted deploy/kubernetes/statefulset.yaml, which needs transport-http");
        assertThat(files.keySet())
                .contains("deploy/systemd/quoin.service")
                .noneMatch(file -> file.startsWith("deploy/kubernetes"));

        try (RunningNode node = RunningNode.start(new Tree(two).command("--data-dir=" + outputs.resolve("data")))) {
            assertThat(node.put("a", "1")).isEqualTo(2);
            node.stop();
            assertThat(node.log()).anyMatch(line -> line.contains("growing by default with library!"));
        }
        // The default for the unselected backend is no error.
        assertThat(Outcome.of(new Tree(two).command("config", "--backend=lmdb")).output())
                .containsPattern("memory +300MB +lib/defaults");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            treemap:1.0      | treemap:2.0   | :3: cannot resolve com.example:treemap:2.0
            memory: 300MB    | auth: tls     | :8: unknown auth "tls"
            """)
    void errorNamesLineAndLeavesNothing(String right, String wrong, String message) throws Exception {
        Outcome outcome = assemble(RECIPE.replace(right, wrong), outputs.resolve("new/one"), "true");
        assertThat(outcome.messages()).singleElement().asString().contains("recipe.yaml" + message);
        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(outputs).isEmptyDirectory();
    }

    /** The invalid default ends the command before it links a runtime, which is slow. */
    @Test
    void warnsOnceAboutIgnoredLineOfPlugin() throws Exception {
        Path plugin = Files.createDirectory(directory.resolve("greedy"));
        Files.copy(directory.resolve("hello.jar"), plugin.resolve("hello.jar"));
        Files.writeString(plugin.resolve("jvm.options"), "-Xmx8g");
        Outcome outcome = assemble("""
                parts: [consensus-raft, transport-grpc, backend-lmdb]
                plugins: [{path: greedy}]
                defaults: {auth: tls}
                """, outputs.resolve("one"), "true");
        assertThat(outcome.errors())
                .containsOnlyOnce("quoin: warning: plugins/greedy/jvm.options:1: ignoring this line: ")
                .contains("unknown auth");
    }

    @Test
    void omitsCachesWhoseTrainingNeedsAnExternalLog() throws Exception {
        Outcome outcome = assemble("""
                parts: [consensus-shared-log, log-folder, transport-grpc, backend-lmdb]
                defaults: {log: folder, folder-path: '%s'}
                aot-cache: true
                """.formatted(outputs.resolve("log")), outputs.resolve("one"), "true");
        assertThat(outcome.exitCode()).as(outcome.errors()).isZero();
        assertThat(outcome.output()).contains("no AOT caches, because their training writes to the log");
        assertThat(outputs.resolve("log")).doesNotExist();
    }

    @Test
    void reassemblyKeepsPluginsAndDefaultsWithoutDownloads() throws Exception {
        Path old = outputs.resolve("old");
        Outcome first = assemble(RECIPE.replace("  - path: hello.jar\n", ""), old, "true");
        assertThat(first.exitCode()).as(first.errors()).isZero();
        Files.copy(directory.resolve("hello.jar"), old.resolve("plugins/hello.jar"));

        Path next = outputs.resolve("next");
        Outcome second = Outcome.of(Tree.built().command("assemble", "--from=" + old, "--output=" + next), 300);
        assertThat(second.exitCode()).as(second.errors()).isZero();
        assertThat(next.resolve("recipe.yaml")).content().contains("com.example:treemap:1.0", "plugins/hello.jar");
        assertThat(next.resolve("lib/defaults")).hasSameTextualContentAs(old.resolve("lib/defaults"));
        assertThat(describe(next.resolve("plugins/treemap"))).isEqualTo(describe(old.resolve("plugins/treemap")));
        assertThat(next.resolve("licences/parts.txt")).content().containsPattern("library +1.0 +Inherited");
    }

    /** A script stands in for the tools archive, which this module does not build. */
    @ParameterizedTest
    @CsvSource({"1, true, the check of the plugins failed", "3, false, checked only in part"})
    void unsuccessfulCheckLeavesNothing(int status, boolean allowUnchecked, String message) throws Exception {
        Path tools = Files.writeString(directory.resolve("check"), "#!/bin/sh\nls \"$3\"\nexit " + status);
        assertThat(tools.toFile().setExecutable(true)).isTrue();
        Outcome outcome = Outcome.of(
                Tree.built()
                        .command(
                                "assemble",
                                "--with=consensus-raft,transport-grpc,backend-lmdb",
                                "--plugin=" + directory.resolve("hello.jar"),
                                "--tools=" + tools,
                                "--check",
                                "--allow-unchecked=" + allowUnchecked,
                                "--output=" + outputs.resolve("one")),
                300);
        assertThat(outcome.output()).isEqualToIgnoringNewLines("hello.jar");
        assertThat(outcome.errors()).contains(message);
        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(outputs).isEmptyDirectory();
    }

    @Test
    void reassemblyWithNewRecipeDownloadsPluginsAndNamesDroppedOnes() throws Exception {
        String recipe = RECIPE.replace("  - path: hello.jar\n", "");
        Path old = outputs.resolve("old");
        Files.createDirectories(old.resolve("plugins/treemap"));
        Files.createDirectory(old.resolve("lib"));
        Files.writeString(old.resolve("lib/shipped-plugins"), "");
        Files.writeString(old.resolve("lib/defaults"), "backend=treemap\n");
        Files.writeString(old.resolve("recipe.yaml"), recipe);
        Files.copy(directory.resolve("hello.jar"), old.resolve("plugins/hello.jar"));

        Path next = outputs.resolve("next");
        Outcome outcome = assemble(recipe.replace("by default", "anew"), next, "true", "--from=" + old);
        assertThat(outcome.exitCode()).as(outcome.errors()).isZero();
        assertThat(outcome.errors()).contains("dropped plugins/hello.jar").doesNotContain("dropped plugins/treemap");
        assertThat(next.resolve("plugins/treemap")).isNotEmptyDirectory();
        assertThat(next.resolve("lib/defaults")).content().contains("treemap-motto=anew");
    }

    @Test
    void reassemblyWithMorePartsSavesInheritedChoices() throws Exception {
        String recipe = "parts: [consensus-raft, transport-grpc, backend-lmdb]\n";
        Path old = outputs.resolve("old");
        Files.createDirectories(old.resolve("plugins"));
        Files.createDirectory(old.resolve("lib"));
        Files.writeString(old.resolve("lib/shipped-plugins"), "");
        Files.writeString(old.resolve("lib/defaults"), "backend=lmdb\nconsensus=raft\ntransport=grpc\n");
        Files.writeString(old.resolve("recipe.yaml"), recipe);

        Path next = outputs.resolve("next");
        Outcome outcome = assemble(
                recipe.replace("]", ", backend-rocksdb, transport-http]"),
                next,
                "true",
                "--from=" + old,
                "--uncompressed");
        assertThat(outcome.exitCode()).as(outcome.errors()).isZero();
        assertThat(outcome.output()).contains("chart, which needs http in the default for transport");
        assertThat(next.resolve("recipe.yaml"))
                .content()
                .containsPattern("defaults:\n  backend: \\W?lmdb\\W?\n  transport: \\W?grpc\\W?\naot-cache");
    }

    @Test
    void postgresDistributionKeepsChart() throws Exception {
        Outcome outcome = assemble("""
                parts: [consensus-shared-log, log-postgres, transport-grpc, transport-http, auth-tls, backend-lmdb, quoinctl]
                defaults: {log: postgres, postgres-url: 'postgresql://127.0.0.1:1/quoin'}
                """, outputs, "true");
        assertThat(outcome.exitCode()).as(outcome.errors()).isZero();
        assertThat(outputs.resolve("deploy/kubernetes/chart/values.yaml"))
                .content()
                .contains("urlRequired: true");
        assertThat(outputs.resolve("deploy/kubernetes/statefulset.yaml")).doesNotExist();
    }

    private static Outcome assemble(String recipe, Path output, String setup, String... flags) throws Exception {
        Path file = Files.writeString(directory.resolve("recipe.yaml"), recipe);
        ProcessBuilder command = Tree.built()
                .command("assemble", "--tools=" + directory.resolve("tools"), "--recipe=" + file, "--output=" + output);
        command.command().addAll(List.of(flags));
        command.command().addAll(0, List.of("sh", "-c", setup + "; exec \"$0\" \"$@\""));
        return Outcome.of(command, 300);
    }

    /** Returns the hash of a tar file. It omits the root, whose permissions come from the umask. */
    private static String tar(Path home) throws Exception {
        Path file = home.resolveSibling("tree.tar");
        ProcessBuilder tar = new ProcessBuilder("sh", "-c", "tar --sort=name --format=gnu -cf ../tree.tar *");
        Outcome outcome = Outcome.of(tar.directory(home.toFile()), 300);
        assertThat(outcome.exitCode()).as(outcome.errors()).isZero();
        String hash = hash("SHA-256", file);
        Files.delete(file);
        return hash;
    }

    /** Returns the hash, permissions and time of each file. */
    private static Map<String, String> describe(Path home) throws Exception {
        Map<String, String> described = new TreeMap<>();
        try (Stream<Path> files = Files.walk(home)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                described.put(
                        home.relativize(file).toString(),
                        hash("SHA-256", file)
                                + new TreeSet<>(Files.getPosixFilePermissions(file))
                                + Files.getLastModifiedTime(file));
            }
        }
        return described;
    }

    private static String coordinates(String artifact) {
        return "<groupId>com.example</groupId><artifactId>" + artifact + "</artifactId><version>1.0</version>";
    }

    /** Writes a POM, and returns the path for its jar. */
    private static Path publish(String artifact, String content) throws Exception {
        Path place = Files.createDirectories(directory.resolve("repository/com/example/" + artifact + "/1.0"));
        checksum(Files.writeString(
                place.resolve(artifact + "-1.0.pom"),
                "<project><modelVersion>4.0.0</modelVersion>" + coordinates(artifact) + content + "</project>"));
        return place.resolve(artifact + "-1.0.jar");
    }

    private static Path checksum(Path file) throws Exception {
        Files.writeString(Path.of(file + ".sha1"), hash("SHA-1", file));
        return file;
    }

    private static String hash(String algorithm, Path file) throws Exception {
        return HexFormat.of().formatHex(MessageDigest.getInstance(algorithm).digest(Files.readAllBytes(file)));
    }
}
