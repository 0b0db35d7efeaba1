package dev.quoin.tests.compat.clients;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A test program under {@code tests/clients}, with the commands that build and run it in its own directory. */
@SuppressWarnings("ImmutableEnumChecker") // all lists come from List.of
enum ForeignClient {
    GO(List.of("go"), List.of(List.of("go", "build", "-o", "client", ".")), List.of("./client")),
    PYTHON(
            List.of("python3"),
            List.of(
                    List.of("python3", "-m", "venv", "venv"),
                    List.of("venv/bin/pip", "install", "--quiet", "--requirement", "requirements.txt")),
            List.of("venv/bin/python", "main.py")),
    NODE(
            List.of("node", "npm"),
            List.of(List.of("npm", "install", "--no-audit", "--no-fund", "--ignore-scripts")),
            List.of("node", "main.js")),
    JAVA(
            List.of(),
            List.of(List.of(
                    Path.of("../../mvnw").toAbsolutePath().toString(),
                    "--quiet",
                    "--file=" + Path.of("../clients/java/pom.xml").toAbsolutePath(),
                    "dependency:copy-dependencies",
                    "-DincludeScope=runtime",
                    "-DoutputDirectory=" + Path.of("target/clients/java/lib").toAbsolutePath())),
            List.of()),
    RUST(
            List.of("cargo", "protoc"),
            List.of(List.of("cargo", "build", "--quiet", "--target-dir", "target")),
            List.of("target/debug/client"));

    private static final Duration BUILD = Duration.ofMinutes(15);
    private static final Duration RUN = Duration.ofMinutes(5);
    private static final String JAVA_COMMAND =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();
    private static final Path BUILDS = Path.of("target/clients").toAbsolutePath();

    private final List<String> tools;
    private final List<List<String>> build;
    private final List<String> run;

    ForeignClient(List<String> tools, List<List<String>> build, List<String> run) {
        this.tools = tools;
        this.build = build;
        this.run = run;
    }

    /** Returns the command that runs the program for {@link LimitedClientsIT} in its directory. */
    ProcessBuilder application(List<String> arguments) {
        List<String> words = new ArrayList<>(
                switch (this) {
                    case GO -> List.of("./client", "application");
                    case PYTHON -> List.of("venv/bin/python", "application.py");
                    case NODE -> List.of("node", "application.js");
                    case JAVA -> List.of(JAVA_COMMAND, "-XX:TieredStopAtLevel=1", "-cp", "lib/*", "Application.java");
                    case RUST -> throw new UnsupportedOperationException("no application uses Rust's client");
                });
        words.addAll(0, List.of("env", "-C", folder().toString()));
        words.addAll(arguments);
        return new ProcessBuilder(words);
    }

    /** Skips the test unless this client is selected and its tools are installed, and then builds it. */
    void buildOrSkip() {
        String chosen = System.getProperty("quoin.clients", "");
        assumeTrue(
                List.of(chosen.split(",")).contains(language()),
                "not chosen: add " + language() + " to -Dquoin.clients=");
        assumeTrue(missing().isEmpty(), () -> "not on PATH: " + missing().orElseThrow());
        build();
    }

    private String language() {
        return name().toLowerCase(java.util.Locale.ROOT);
    }

    private Path folder() {
        return BUILDS.resolve(language());
    }

    /** Returns the first required tool that is not on {@code PATH}. */
    private Optional<String> missing() {
        return tools.stream()
                .filter(tool -> Stream.of(
                                System.getenv().getOrDefault("PATH", "").split(":"))
                        .noneMatch(entry -> Files.isExecutable(Path.of(entry, tool))))
                .findFirst();
    }

    /** Builds the program, downloading dependencies from the package registries configured on this machine. */
    private void build() {
        Path sources = Path.of("../clients", language());
        new Command(List.of("cp", "-r", sources.toAbsolutePath().normalize() + "/.", created(folder()) + "/"))
                .run("", BUILD)
                .expectSuccess();
        for (List<String> step : build) {
            inFolder(step, BUILD).expectSuccess();
        }
    }

    CommandResult run(String endpoint) {
        List<String> words = new ArrayList<>(run);
        words.add(endpoint);
        return inFolder(words, RUN);
    }

    private CommandResult inFolder(List<String> words, Duration timeout) {
        List<String> all = new ArrayList<>(List.of("env", "-C", folder().toString()));
        all.addAll(words);
        return new Command(all).run("", timeout);
    }

    private static Path created(Path folder) {
        try {
            return Files.createDirectories(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
