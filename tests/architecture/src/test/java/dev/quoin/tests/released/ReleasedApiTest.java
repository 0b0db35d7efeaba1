package dev.quoin.tests.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.Provider;
import dev.quoin.backend.support.Bytes;
import dev.quoin.net.client.NetOptions;
import dev.quoin.testkit.storage.memory.MemoryBackendProvider;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the current API is binary and source compatible with the released API. */
class ReleasedApiTest {
    private static final Path RELEASED = Path.of("released/api");

    /** Accepted changes, one per line: the change, a colon, and the reason why it breaks no user. */
    private static final Path EXCEPTIONS = RELEASED.resolve("exceptions.txt");

    @TempDir
    private Path directory;

    /**
     * Runs once for each module that plugins or their tests compile against. The parameter is any class of that module.
     */
    @ParameterizedTest
    @ValueSource(classes = {Provider.class, Bytes.class, NetOptions.class, MemoryBackendProvider.class})
    void staysCompatibleWithReleasedApi(Class<?> member) throws IOException, URISyntaxException {
        Path classes = Path.of(
                member.getProtectionDomain().getCodeSource().getLocation().toURI());
        Path today = SignatureJar.write(classes, directory);
        Path released = RELEASED.resolve(today.getFileName());
        assertThat(released)
                .as("the released signatures, which SignatureJar makes")
                .exists();
        String module = today.getFileName().toString().replaceFirst("jar$", "");
        assertThat(ApiComparison.breaks(released, today))
                .as(
                        "changes of %s* that break plugins, and the exceptions in %s: keep the old form too",
                        module, EXCEPTIONS)
                .containsExactlyInAnyOrderElementsOf(exceptions(module));
    }

    private static List<String> exceptions(String module) throws IOException {
        List<String> changes = new ArrayList<>();
        for (String line : Files.readAllLines(EXCEPTIONS)) {
            if (line.startsWith(module)) {
                assertThat(line).as("each exception needs a reason").contains(": ");
                changes.add(line.substring(0, line.indexOf(": ")));
            }
        }
        return changes;
    }
}
