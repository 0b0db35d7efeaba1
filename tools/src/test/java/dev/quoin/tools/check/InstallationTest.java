package dev.quoin.tools.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstallationTest {
    @TempDir
    Path directory;

    @Test
    void membersIgnoreTheDefaultsOfTheDistribution() throws IOException {
        assertThat(kitJvm("").environment()).containsKey("_QUOIN_TRAINING");
    }

    @Test
    void pluginExtendsTheLibraryPath() throws IOException {
        assertThat(kitJvm("-Djava.library.path=/vendor").command())
                .filteredOn(word -> word.startsWith("-Djava.library.path="))
                .singleElement()
                .asString()
                .endsWith("my/native:/vendor");
    }

    @Test
    void detectsServerWithoutHttp() throws IOException {
        Path defaults = Files.createDirectory(directory.resolve("lib")).resolve("defaults");
        Installation installation = new Installation(directory, directory);
        Files.writeString(defaults, "transport=grpc\n");
        assertThat(installation.servesHttp()).isFalse();
        Files.writeString(defaults, "transport=grpc,http\n");
        assertThat(installation.servesHttp()).isTrue();
    }

    private ProcessBuilder kitJvm(String options) throws IOException {
        Files.writeString(Files.createDirectory(directory.resolve("my")).resolve("jvm.options"), options);
        return new Installation(directory, directory)
                .kitJvm(new Plugin("backend", "my", "my/my.jar", List.of()), List.of(), List.of(), directory);
    }
}
