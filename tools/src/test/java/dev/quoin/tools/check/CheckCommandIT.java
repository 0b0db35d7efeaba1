package dev.quoin.tools.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Checks a plugin with the built distribution. */
class CheckCommandIT {
    /** Needs picocli, which the tools have and the server lacks, and only when it creates its pages. */
    private static final String PLUGIN = """
            package example;

            import dev.quoin.api.config.*;
            import dev.quoin.api.transport.*;

            public class Late implements PagesProvider {
                public String name() { return "late"; }
                public String description() { return "Uses a library late."; }
                public ConfigSpec configSpec() { return ConfigSpec.none(); }

                public Pages pages(ConfigValues config, ClientTransportContext context) {
                    assert Thread.currentThread().getContextClassLoader() == getClass().getClassLoader();
                    String text = picocli.CommandLine.Help.Ansi.OFF.name();
                    return path -> path.equals("/late") ? (request, reply) -> reply.accept(Page.text(text)) : null;
                }
            }
            """;

    private static final String OTHER_PROVIDER = """
            package example;

            import dev.quoin.api.auth.*;
            import dev.quoin.api.config.*;

            public class Other implements AuthProvider {
                public String name() { return "other"; }
                public String description() { return "Has no tests."; }
                public ConfigSpec configSpec() { return ConfigSpec.none(); }
                public Authenticator open(ConfigValues config, AuthContext context) { return null; }
            }
            """;

    private static final String ENGINE = """
            package example;

            import dev.quoin.api.config.*;
            import dev.quoin.api.consensus.*;

            public class Engine implements ConsensusProvider {
                public String name() { return "engine"; }
                public String description() { return "Does not open."; }
                public ConfigSpec configSpec() { return ConfigSpec.none(); }
                public java.util.Set<ConsensusCapability> capabilities() { return java.util.Set.of(); }

                public ConsensusNode open(ConfigValues config, ConsensusContext context) {
                    throw new IllegalStateException("planted fault");
                }
            }

            class EngineTest extends dev.quoin.testkit.consensus.ConsensusConformance {
                protected ConsensusProvider provider() { return new Engine(); }
            }
            """;

    @TempDir
    Path directory;

    @Test
    void failsUntilThePluginBundlesItsLibrary() throws Exception {
        Path plugin = Files.createDirectories(directory.resolve("plugins/late"));
        Path classes = directory.resolve("classes");
        Path services = Files.createDirectories(classes.resolve("META-INF/services"));
        Files.writeString(services.resolve("dev.quoin.api.transport.PagesProvider"), "example.Late");
        Path source = Files.writeString(directory.resolve("Late.java"), PLUGIN);
        run("javac", "-proc:none", "-d", classes.toString(), source.toString());
        run("jar", "--create", "--file=" + plugin.resolve("late.jar"), "-C", classes.toString(), ".");

        assertThat(check(1, "--page=/late"))
                .contains("passed       the server loads", "NoClassDefFoundError: picocli/", "add the jar");

        Path library = Path.of(CommandLine.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        Files.copy(library, plugin.resolve("picocli.jar"));
        assertThat(check(0, "--page=/late")).contains(" 0 failed, 0 not checked");
        assertThat(check(3, "--quick")).contains("add --page");
    }

    @Test
    void runsTheKitOfAConsensusEngine() throws IOException {
        Path classes = directory.resolve("classes");
        Path source = Files.writeString(directory.resolve("Engine.java"), ENGINE);
        run("javac", "-proc:none", "-d", classes.toString(), source.toString());
        Path services = Files.createDirectories(classes.resolve("META-INF/services"));
        Files.writeString(services.resolve("dev.quoin.api.consensus.ConsensusProvider"), "example.Engine");
        Path jar = Files.createDirectory(directory.resolve("plugins")).resolve("engine.jar");
        run("jar", "--create", "--file=" + jar, "-C", classes.toString(), ".");

        assertThat(check(3, "--quick")).contains("or RealTimeConformance ran", "see --tests");
        assertThat(check(1, "--tests=" + classes)).contains("planted fault", "engine: several members: the whole kit");
    }

    @Test
    void doesNotCountTheTestsOfAnotherProvider() throws IOException {
        Path example = Path.of("../examples/auth-tokens/src");
        Path classes = directory.resolve("test-classes");
        Path other = Files.writeString(directory.resolve("Other.java"), OTHER_PROVIDER);
        run(
                "javac",
                "-proc:none",
                "-d",
                classes.toString(),
                other.toString(),
                example + "/main/java/com/example/tokens/Tokens.java",
                example + "/main/java/com/example/tokens/TokensProvider.java",
                example + "/test/java/com/example/tokens/TokensConformanceTest.java");
        Path services = Files.createDirectories(classes.resolve("META-INF/services"));
        Files.writeString(services.resolve("dev.quoin.api.auth.AuthProvider"), "example.Other");
        Path jar = Files.createDirectory(directory.resolve("plugins")).resolve("other.jar");
        run("jar", "--create", "--file=" + jar, "-C", classes.toString(), ".");

        assertThat(check(3, "--tests=" + classes))
                .contains("no subclass of AuthProviderConformance ran", "1 passed, 0 failed, 1 not checked");
    }

    private String check(int exitCode, String option) throws IOException {
        StringWriter output = new StringWriter();
        int actual = new CommandLine(new CheckCommand(server(), new PrintWriter(output)))
                .execute(
                        option,
                        "--work-dir=" + directory,
                        directory.resolve("plugins").toString());
        assertThat(actual).as("%s", output).isEqualTo(exitCode);
        return output.toString();
    }

    private static Path server() throws IOException {
        try (Stream<Path> built = Files.list(Path.of("../distribution/target"))) {
            return built.filter(path -> Files.exists(path.resolve("bin/quoin")))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static void run(String tool, String... arguments) {
        assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }
}
