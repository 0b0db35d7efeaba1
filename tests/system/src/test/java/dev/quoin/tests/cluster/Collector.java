package dev.quoin.tests.cluster;

import dev.quoin.tests.harness.BackgroundCommand;
import dev.quoin.tests.harness.Command;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** An OpenTelemetry collector that prints the spans it receives. It is built from {@code tests/clients/collector}. */
final class Collector implements AutoCloseable {
    /** Timeout for the first build, which downloads about 100 Go modules. */
    private static final Duration BUILD = Duration.ofMinutes(15);

    private static final Duration START = Duration.ofSeconds(60);
    private static final Path BUILDS = Path.of("target/clients/collector").toAbsolutePath();

    private final BackgroundCommand process;
    private final int port;

    /**
     * A span that the collector printed.
     *
     * @param member the instance that sent the span
     */
    record Span(String member, String trace, String parent, String id, String name) {}

    private Collector(BackgroundCommand process, int port) {
        this.process = process;
        this.port = port;
    }

    /**
     * Returns the executable named by {@code -Dquoin.collector}. If the property is set to {@code build}, builds the
     * executable first, which requires Go and takes minutes.
     */
    static Optional<Path> program() {
        return Optional.ofNullable(System.getProperty("quoin.collector"))
                .map(given -> given.equals("build") ? build() : Path.of(given));
    }

    private static Path build() {
        try {
            Files.createDirectories(BUILDS);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Path sources = Path.of("../clients/collector").toAbsolutePath().normalize();
        Path program = BUILDS.resolve("collector");
        new Command(List.of("env", "-C", sources.toString(), "go", "build", "-o", program.toString(), "."))
                .run("", BUILD)
                .expectSuccess();
        return program;
    }

    static Collector start(Path program, Path directory, int port) {
        Path config = directory.resolve("collector.yaml");
        try {
            Files.writeString(config, """
                    receivers: {otlp: {protocols: {grpc: {endpoint: "127.0.0.1:%d"}}}}
                    exporters: {debug: {verbosity: detailed}}
                    service:
                      telemetry: {metrics: {level: none}}
                      pipelines: {traces: {receivers: [otlp], exporters: [debug]}}
                    """.formatted(port));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        BackgroundCommand process =
                new Command(List.of(program.toString(), "--config", config.toString())).background();
        process.errors()
                .awaitLine(line -> line.contains("Everything is ready"), START, "the collector's ready message");
        return new Collector(process, port);
    }

    String address() {
        return "127.0.0.1:" + port;
    }

    /** Returns all spans received so far. */
    List<Span> spans() {
        List<Span> spans = new ArrayList<>();
        String member = "";
        String trace = "";
        String parent = "";
        String id = "";
        for (String line : process.errors().soFar()) {
            String text = line.strip();
            if (text.startsWith("-> service.instance.id: Str(")) {
                member = text.substring(text.indexOf('(') + 1, text.length() - 1);
            } else if (text.startsWith("Trace ID ")) {
                trace = value(text);
            } else if (text.startsWith("Parent ID ")) {
                parent = value(text);
            } else if (text.startsWith("ID ")) {
                id = value(text);
            } else if (text.startsWith("Name ")) {
                spans.add(new Span(member, trace, parent, id, value(text)));
            }
        }
        return spans;
    }

    private static String value(String line) {
        return line.substring(line.indexOf(':') + 1).strip();
    }

    @Override
    public void close() {
        process.close();
    }
}
