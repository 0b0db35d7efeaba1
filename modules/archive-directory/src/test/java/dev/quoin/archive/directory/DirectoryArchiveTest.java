package dev.quoin.archive.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.archive.Archive;
import dev.quoin.api.archive.ArchiveProvider;
import dev.quoin.api.config.ConfigSpec;
import dev.quoin.testkit.archive.ArchiveConformance;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
class DirectoryArchiveTest extends ArchiveConformance {
    @TempDir
    Path directory;

    @Override
    protected ArchiveProvider provider() {
        return new DirectoryArchiveProvider();
    }

    @Override
    protected URI newArchive() {
        return directory.resolve("archive").toUri();
    }

    @Test
    void rejectsARelativePath() {
        assertThatThrownBy(() -> provider()
                        .open(URI.create("file://backups/a"), ConfigSpec.none().read(Map.of())))
                .hasMessageContaining("file://backups/a")
                .hasMessageContaining("file:///PATH");
    }

    @Test
    void acceptsLocalhostAndEscapes() throws IOException {
        URI url = URI.create("file://localhost" + directory.toUri().getRawPath() + "a%20b");
        try (Archive archive = provider().open(url, ConfigSpec.none().read(Map.of()))) {
            assertThat(archive.create("object", new byte[1])).isTrue();
        }
        assertThat(directory.resolve("a b/object")).exists();
    }

    @ParameterizedTest
    @CsvSource({"2770, rw-r-----", "2777, rw-------", "770, rw-------", "755, rw-------"})
    void sharesObjectsOnlyWithTheGroupOfASharedDirectory(String mode, String expected) throws IOException {
        Path root = Files.createDirectory(directory.resolve("root"));
        Files.setAttribute(root, "unix:mode", Integer.parseInt(mode, 8));
        try (Archive archive = provider().open(root.toUri(), ConfigSpec.none().read(Map.of()))) {
            assertThat(archive.create("a/b/object", new byte[1])).isTrue();
        }
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(root.resolve("a/b/object"))))
                .isEqualTo(expected);
        if (mode.equals("2770")) {
            for (String name : List.of(".unfinished", "a", "a/b")) {
                assertThat(Files.getAttribute(root.resolve(name), "unix:mode"))
                        .isEqualTo(Files.getAttribute(root, "unix:mode"));
            }
        }
    }
}
