package dev.quoin.benchmarks.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks the rows and fields of {@code --json}, on which released programs rely. Never remove a line from
 * {@code released-json.txt}. Requires etcd in the directory {@code QUOIN_PEER_BIN}.
 */
@Tag("full")
@Tag("gate")
class ReleasedJsonTest {
    @TempDir
    Path directory;

    @Test
    void defaultHasColdRoundThirtyWarmRoundsAndOneState() throws IOException {
        JsonObject report = run("");
        List<String> phases = new ArrayList<>(rounds(1, " cold"));
        phases.addAll(rounds(30, " warm"));
        assertThat(rows(report, "phases")).isEqualTo(phases);
        assertThat(rows(report, "states")).isEqualTo(rounds(1, ""));
        assertThat(rows(report, "disk")).isEqualTo(rounds(1, ""));
        assertThat(report.get("format").getAsInt()).isEqualTo(1);
        try (InputStream released = ReleasedJsonTest.class.getResourceAsStream("released-json.txt")) {
            assertThat(fields("", report).distinct().toList())
                    .containsAll(new String(released.readAllBytes(), StandardCharsets.UTF_8)
                            .lines()
                            .toList());
        }
    }

    /** These rows were the default up to release 82365850. */
    @Test
    void freshHasThreeWarmRoundsWithOneStateEach() throws IOException {
        JsonObject report = run("--fresh --without-restart --duration 200ms --idle 0s");
        assertThat(rows(report, "phases")).isEqualTo(rounds(3, " warm"));
        assertThat(rows(report, "states")).isEqualTo(rounds(3, ""));
        assertThat(rows(report, "disk")).isEqualTo(rounds(3, ""));
    }

    private JsonObject run(String more) throws IOException {
        String etcd = System.getenv("QUOIN_PEER_BIN");
        assumeThat(etcd).as("QUOIN_PEER_BIN").isNotNull();
        Path json = directory.resolve("report.json");
        StringWriter output = new StringWriter();
        String arguments = "--compare b=" + etcd + ",a=" + etcd + " --work-dir " + directory + " --json " + json
                + " --workload put --connections 1 --clients 1 --requests 2 --warmup 1ms --idle 1ms " + more;
        int code = Bench.commandLine()
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output))
                .execute(arguments.split(" "));
        assertThat(code).as("%s", output).isZero();
        return JsonParser.parseString(Files.readString(json)).getAsJsonObject();
    }

    private static List<String> rounds(int count, String phase) {
        return IntStream.rangeClosed(1, count)
                .boxed()
                .flatMap(round -> Stream.of(round + " b" + phase, round + " a" + phase))
                .toList();
    }

    private static List<String> rows(JsonObject report, String name) {
        return report.getAsJsonArray(name).asList().stream()
                .map(JsonElement::getAsJsonObject)
                .map(row -> Stream.of("round", "server", "phase")
                        .filter(row::has)
                        .map(field -> row.get(field).getAsString())
                        .collect(Collectors.joining(" ")))
                .toList();
    }

    /** Returns the path and type of an element and of everything in it. */
    private static Stream<String> fields(String path, JsonElement element) {
        if (element.isJsonObject()) {
            return Stream.concat(
                    Stream.of(path + ": object"),
                    element.getAsJsonObject().entrySet().stream()
                            .flatMap(field -> fields(path + "." + field.getKey(), field.getValue())));
        }
        if (element.isJsonArray()) {
            return Stream.concat(
                    Stream.of(path + ": array"),
                    element.getAsJsonArray().asList().stream().flatMap(item -> fields(path + "[]", item)));
        }
        var value = element.getAsJsonPrimitive();
        return Stream.of(path + (value.isNumber() ? ": number" : value.isBoolean() ? ": boolean" : ": string"));
    }
}
