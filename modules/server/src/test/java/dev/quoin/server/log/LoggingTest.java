package dev.quoin.server.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.quoin.api.config.ConfigException;
import dev.quoin.server.config.NodeKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

class LoggingTest {
    private static final Logger LOG = LoggerFactory.getLogger("dev.quoin.part.Speaker");

    @TempDir
    private Path dir;

    @AfterEach
    void quiet() {
        start(Map.of("log-outputs", "/dev/null"));
    }

    @Test
    void matchesEtcdLineFormat() throws IOException {
        start(Map.of());
        LOG.atInfo()
                .addKeyValue("count", 3)
                .addKeyValue("ok", true)
                .addKeyValue("urls", List.of("a", "b"))
                .addKeyValue("nothing", (Object) null)
                .log("ready to {}", "serve");
        String line = lines().getFirst();
        assertThat(line)
                .matches(
                        "\\{\"level\":\"info\",\"ts\":\"\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{6}(Z|[+-]\\d{4})\","
                                + "\"caller\":\"part/Speaker\",\"msg\":\"ready to serve\","
                                + "\"count\":3,\"ok\":true,\"urls\":\\[\"a\",\"b\"],\"nothing\":null}");
    }

    @Test
    void includesJdkLogMessages() throws IOException {
        start(Map.of());
        System.Logger logger = new PlatformLogs().getLogger("java.part.Speaker", Object.class.getModule());
        logger.log(System.Logger.Level.WARNING, "{0} of {1}", "one", "two");
        logger.log(System.Logger.Level.DEBUG, "not shown");
        assertThat(lines())
                .singleElement()
                .satisfies(line ->
                        assertThat(parse(line)).containsEntry("level", "warn").containsEntry("msg", "one of two"));
    }

    @Test
    void escapesSpecialCharactersAsJson() throws IOException {
        start(Map.of());
        String text = "quote \" backslash \\ newline \n tab \t bell \u0007 umlaut \u00fc \ud83d\ude00";
        LOG.atWarn().addKeyValue("key\n", text).log("{}", text);
        assertThat(parse(lines().getFirst())).containsEntry("msg", text).containsEntry("key\n", text);
    }

    @Test
    void errorsCarryTheirTraceWarningsOnlyTheirMessage() throws IOException {
        start(Map.of());
        LOG.warn("low", new IllegalStateException("why"));
        LOG.error("high", new IllegalStateException("why"));
        assertThat(parse(lines().get(0))).containsEntry("error", "why").doesNotContainKey("stacktrace");
        assertThat(String.valueOf(parse(lines().get(1)).get("stacktrace")))
                .contains("IllegalStateException: why", "\tat ");
    }

    @Test
    void logsErrorWithCauses() throws IOException {
        start(Map.of());
        Exception expired = new IllegalArgumentException("certificate has expired");
        LOG.warn("refused", new IllegalStateException("general problem", new IllegalStateException(expired)));
        assertThat(parse(lines().getFirst()))
                .containsEntry("error", "general problem: java.lang.IllegalArgumentException: certificate has expired");
    }

    @Test
    void levelsAreEtcds() throws IOException {
        start(Map.of("log-level", "warn"));
        LOG.info("not shown");
        LOG.warn("shown");
        LOG.error(Logging.FATAL, "the end");
        System.getLogger("dev.quoin.part.Other").log(System.Logger.Level.WARNING, "from the JDK's logger");
        assertThat(lines()).hasSize(3);
        assertThat(parse(lines().get(1))).containsEntry("level", "fatal");
        assertThat(parse(lines().get(2)))
                .containsEntry("caller", "part/Other")
                .containsEntry("msg", "from the JDK's logger");
    }

    @Test
    void theConsoleFormHasColumns() throws IOException {
        start(Map.of("log-format", "console"));
        LOG.atInfo().addKeyValue("a", "b").log("hello");
        assertThat(lines().getFirst()).matches("[^\t]+\tinfo\tpart/Speaker\thello\t\\{\"a\":\"b\"}");
    }

    @Test
    void reportsInvalidOutputs() {
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> start(Map.of("log-outputs", "default,stdout")))
                .withMessage("multi logoutput for \"default\" is not supported yet");
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> start(Map.of("log-outputs", dir.resolve("no/such") + ",stderr")))
                .withMessageContaining("--log-outputs: cannot write to " + dir.resolve("no/such"));
    }

    @Test
    void rotatesFullFile() throws Exception {
        start(Map.of(
                "enable-log-rotation",
                "true",
                "log-rotation-config-json",
                "{\"maxsize\": 1, \"maxbackups\": 1, \"compress\": true}"));
        String text = "x".repeat(100_000);
        for (int i = 0; i < 35; i++) {
            LOG.info(text);
        }
        assertThat(Files.size(dir.resolve("log"))).isLessThan(2 << 20);
        // Rotated files are compressed, and the older ones removed, in the background.
        while (!formerFiles().matches("log-[-0-9T]+\\.[0-9]{3}\\.gz")) {
            Thread.onSpinWait();
        }
    }

    private String formerFiles() throws IOException {
        try (Stream<Path> files = Files.list(dir)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> !name.equals("log"))
                    .sorted()
                    .collect(Collectors.joining(" "));
        }
    }

    @Test
    void rotationNeedsAFileAndJson() {
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> start(Map.of("log-outputs", "stderr", "enable-log-rotation", "true")))
                .withMessageContaining("--log-outputs requires a single file path");
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> start(
                        Map.of("enable-log-rotation", "true", "log-rotation-config-json", "{\"maxsize\": \"a\"}")))
                .withMessageContaining("maxsize is a, and must be a whole number");
    }

    private void start(Map<String, String> texts) {
        Map<String, String> all =
                new java.util.HashMap<>(Map.of("log-outputs", dir.resolve("log").toString()));
        all.putAll(texts);
        Logging.start(NodeKeys.spec().read(all));
    }

    private List<String> lines() throws IOException {
        return Files.readAllLines(dir.resolve("log"));
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> parse(String line) {
        return (Map<String, Object>) new Load(LoadSettings.builder().build()).loadFromString(line);
    }
}
