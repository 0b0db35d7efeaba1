package dev.quoin.ctl.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the contexts file, including corrupt content and unsafe permissions. */
class ContextsTest {
    private static final Map<String, List<String>> PROD =
            Map.of("endpoints", List.of("10.0.0.1:2379"), "password", List.of("secret"));

    @TempDir
    private Path folder;

    private Path file;
    private Contexts contexts;

    @BeforeEach
    void open() {
        file = folder.resolve("made/contexts.json");
        contexts = new Contexts(file);
    }

    @Test
    void tracksCurrentContextAcrossSetUseAndRemove() throws IOException {
        assertThat(contexts.current()).isEmpty();
        contexts.set("prod", PROD);
        contexts.set("test", Map.of());
        assertThat(contexts.current()).isEqualTo("prod");
        assertThat(new Contexts(file).get("prod")).isEqualTo(PROD);
        assertThat(contexts.use("test")).isTrue();
        assertThat(contexts.use("none")).isFalse();
        assertThat(contexts.current()).isEqualTo("test");
        assertThat(contexts.remove("test")).isTrue();
        assertThat(contexts.remove("test")).isFalse();
        assertThat(contexts.current()).isEmpty();
        assertThat(contexts.all()).containsOnlyKeys("prod");
    }

    @Test
    void requiresOwnerOnlyPermissions() throws IOException {
        contexts.set("prod", PROD);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        assertThatThrownBy(contexts::current).isInstanceOf(IOException.class).hasMessageContaining("chmod 600 " + file);
    }

    /** The error starts with the file name, and the file is not modified. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "null",
                "{",
                "[]",
                "nonsense",
                "{\"version\": 2}",
                "{\"version\": 1, \"contexts\": {\"a\": 1}}",
                "{\"version\": 1, \"contexts\": {\"a\": null}}",
                "{\"version\": 1, \"contexts\": {\"a\": {\"endpoints\": \"x\"}}}",
                "{\"version\": 1, \"contexts\": {\"a\": {\"endpoints\": null}}}",
                "{\"version\": 1, \"contexts\": {\"a\": {\"endpoints\": [null]}}}"
            })
    void rejectsCorruptFileWithoutModifyingIt(String content) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, content);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        assertThatThrownBy(() -> contexts.get("a"))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith(file.toString())
                .hasMessageNotContaining("\n");
        assertThatThrownBy(() -> contexts.set("b", PROD)).isInstanceOf(IOException.class);
        assertThat(file).hasContent(content);
    }
}
