package dev.quoin.tests.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the libraries, JVM settings and metrics of third-party plugins. */
class PluginIsolationIT {
    private static final String DESCRIPTION = "\"A tree map in memory.\"";

    @TempDir
    private Path directory;

    private Path plugin;

    @BeforeEach
    void createPluginDirectory() throws IOException {
        plugin = Files.createDirectories(directory.resolve("my plugins/treemap"));
    }

    @Test
    void usesOwnOlderProtobufAndGson() throws Exception {
        PluginBuild build = PluginBuild.treemap(directory, DESCRIPTION, """
                new com.google.gson.Gson().toJson(com.google.protobuf.StringValue.of("a").toByteArray())
                + com.google.gson.Gson.class.getProtectionDomain().getCodeSource()
                + com.google.protobuf.Message.class.getProtectionDomain().getCodeSource()
                + dev.quoin.backend.support.Bytes.class.getProtectionDomain().getCodeSource()
                + org.slf4j.LoggerFactory.getILoggerFactory()
                """);
        bundle(
                build,
                PluginBuild.library("gson"),
                PluginBuild.library("protobuf-java"),
                lib("quoin-backend-support"),
                lib("slf4j-api"));
        Outcome listed = Outcome.of(quoin("plugins", "treemap"));
        assertThat(listed.errors()).isEmpty();
        assertThat(listed.output())
                .contains(
                        "[10,1,97]",
                        "treemap/gson-2.10.1.jar",
                        "treemap/protobuf-java-3.25.5.jar",
                        "treemap/quoin-backend-support",
                        "logback")
                .contains("lacks RECLAIM: defrag", "default quota: at most 2.0 GiB", "lacks Quoin-Api-Version");
    }

    /** The server's netty-buffer must be linked to the plugin's netty-common. */
    @Test
    void borrowsMissingLibraryWithWarningUnlessApiVersionIsDeclared() throws Exception {
        PluginBuild build = PluginBuild.treemap(directory, "\"green\"", """
                new com.google.gson.Gson().toJson(
                    io.netty.util.ReferenceCountUtil.refCnt(io.netty.buffer.Unpooled.buffer()))
                """)
                .against(lib("gson"))
                .against(lib("netty-buffer"));
        bundle(build, lib("netty-common"));
        try (RunningNode node = RunningNode.start(member())) {
            node.stop();
            assertThat(String.join("\n", node.log()))
                    .contains("growing 1")
                    .containsOnlyOnce(plugin + " uses the server's library com.google.gson@");
        }
        assertThat(Outcome.of(quoin("config")).errors()).startsWith("quoin: warning: plugin " + plugin + " uses");
        bundle(build.declaringApi("0.1"));
        assertRefused("is missing: add the jar that contains it");
    }

    @Test
    void checksApiVersionInManifest() throws Exception {
        bundle(PluginBuild.treemap(directory).declaringApi("99.0"));
        assertRefused("it was built for version 99.0 of the API");
        bundle(PluginBuild.treemap(directory).declaringApi("${version}"));
        assertRefused("Quoin-Api-Version in its manifest is \"${version}\"");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void getsNativeLibrariesJvmOptionsAndMeters(boolean modular) throws Exception {
        PluginBuild build = PluginBuild.treemap(directory, "return new TreeMapBackend", """
                System.loadLibrary("treemap");
                String seen = System.getProperty("treemap.motto") + "," + System.getProperty("treemap.owner") + ","
                    + System.getenv("TREEMAP") + "," + Object.class.getModule().isOpen("java.io", getClass().getModule());
                context.meters().gauge("treemap_info", "Settings.", () -> 1, new dev.quoin.api.host.Label("seen", seen));
                return new TreeMapBackend""");
        if (modular) {
            build.text("module-info.java", ThirdPartyIT.MODULE);
        }
        bundle(build);
        PluginBuild.in(directory)
                .source(
                        "com/example/hello/Hello.java",
                        "return path",
                        "context.meters().gauge(\"hello_pages\", \"Pages.\").set(1); return path")
                .text("META-INF/services/dev.quoin.api.transport.PagesProvider", "com.example.hello.Hello\n")
                .jar(plugin.resolveSibling("hello.jar"));
        Files.copy(
                Path.of(System.getProperty("java.home"), "lib", System.mapLibraryName("syslookup")),
                Files.createDirectory(plugin.resolve("native")).resolve(System.mapLibraryName("treemap")));
        Files.writeString(plugin.resolve("environment"), "\uFEFFTREEMAP=$a b\r\n");
        Files.writeString(plugin.resolve("jvm.options"), """
                # Saved on Windows.
                  -Dtreemap.motto=grow *
                -Dtreemap.owner=plugin

                --enable-native-access=com.example.treemap
                --add-opens java.base/java.io=com.example.treemap""".replace("\n", " \r\n"));
        ProcessBuilder command = member();
        command.command().add("--transport=grpc,http,hello");
        command.environment().put("QUOIN_JAVA_OPTS", "-Dtreemap.owner=operator");
        try (RunningNode node = RunningNode.start(command);
                InputStream page = URI.create("http://" + node.address() + "/metrics")
                        .toURL()
                        .openStream()) {
            assertThat(new String(page.readAllBytes(), StandardCharsets.UTF_8))
                    .contains("treemap_info{seen=\"grow *,operator,$a b,true\"} 1", "hello_pages 1");
            assertThat(node.log()).noneMatch(line -> line.startsWith("WARNING"));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "jvm.options, -Xmx8g",
        "jvm.options, -XX:+UseG1GC",
        "jvm.options, Da=b",
        "jvm.options, -Da=b -Dc=d",
        "environment, export A=b",
        "environment, A"
    })
    void skipsInvalidLine(String file, String line) throws Exception {
        bundle(PluginBuild.treemap(directory));
        Files.writeString(plugin.resolve(file), "# A comment.\n" + line);
        Outcome outcome = Outcome.of(quoin("config"));
        assertThat(outcome.messages())
                .anyMatch(message -> message.contains(plugin.resolve(file) + ":2: ignoring this line: "));
        assertThat(outcome.exitCode()).isZero();
    }

    /** Uses a directory, because root can read a file with any permissions. */
    @Test
    void skipsUnreadableFile() throws Exception {
        bundle(PluginBuild.treemap(directory));
        Path file = Files.createDirectory(plugin.resolve("environment"));
        Outcome outcome = Outcome.of(quoin("config"));
        assertThat(outcome.errors()).contains(file.toString(), "the file cannot be read");
        assertThat(outcome.exitCode()).isZero();
    }

    @Test
    void loadsOwnZstdAfterTheServerLoadedItsCopy() throws Exception {
        PluginBuild build = PluginBuild.treemap(directory, DESCRIPTION, """
                "server " + ((java.util.function.Supplier<Object>) () -> {
                    try {
                        return Class.forName("dev.quoin.compress.Chunks", true, ClassLoader.getSystemClassLoader())
                            .getMethod("isAvailable").invoke(null);
                    } catch (ReflectiveOperationException e) {
                        return e;
                    }
                }).get() + ", plugin " + (com.github.luben.zstd.Zstd.compressBound(1) > 0)
                """);
        bundle(build, lib("zstd-jni"));
        Outcome listed = Outcome.of(quoin("plugins", "treemap"));
        assertThat(listed.output()).as(listed.errors()).contains("server true, plugin true");
    }

    private void assertRefused(String message) throws Exception {
        Outcome outcome = Outcome.of(quoin("config"));
        assertThat(outcome.messages()).singleElement().asString().contains(message);
        assertThat(outcome.exitCode()).isEqualTo(1);
    }

    private void bundle(PluginBuild build, Path... libraries) throws IOException {
        for (Path library : libraries) {
            build.against(Files.copy(library, plugin.resolve(library.getFileName())));
        }
        build.jar(plugin.resolve("treemap.jar"));
    }

    private static Path lib(String artifact) {
        return Tree.built().jar("lib", artifact);
    }

    private ProcessBuilder member() {
        return quoin("--backend=treemap", "--data-dir=" + directory.resolve("data"));
    }

    private ProcessBuilder quoin(String... arguments) {
        ProcessBuilder command = Tree.built().command(arguments);
        command.command().add("--plugin-dir=" + plugin.getParent());
        return command;
    }
}
