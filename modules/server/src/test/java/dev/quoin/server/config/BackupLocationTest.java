package dev.quoin.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the detection of copied data directories and local archives. */
class BackupLocationTest {
    @TempDir
    Path directory;

    @Test
    void survivesRenamingButNotCopying() throws IOException {
        Path identity = Files.createFile(
                Files.createDirectories(directory.resolve("a/member")).resolve("identity"));
        Files.copy(
                identity,
                Files.createDirectories(directory.resolve("copy/member")).resolve("identity"),
                StandardCopyOption.COPY_ATTRIBUTES);
        long original = BackupLocation.of(directory.resolve("a"));

        assertThat(BackupLocation.of(directory.resolve("copy"))).isNotEqualTo(original);
        assertThat(BackupLocation.of(Files.move(directory.resolve("a"), directory.resolve("b"))))
                .isEqualTo(original);
    }

    @Test
    void recognizesTheDataVolumeAndAMissingMount() {
        assertThat(BackupLocation.isLocal(directory.resolve("new/backup"), directory))
                .isTrue();
        assertThat(BackupLocation.isLocal(Path.of("/not-mounted/backup"), directory))
                .isTrue();
        assertThat(BackupLocation.isLocal(Path.of("/dev/backup"), directory)).isFalse();
    }
}
