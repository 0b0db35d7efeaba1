package dev.quoin.backend.lmdb.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataFileTest {
    @Test
    void discardsZeroedFileOnlyIfItNeverGrew(@TempDir Path directory) throws IOException {
        Path file = Files.write(directory.resolve(DataFile.NAME), new byte[512 << 10]);
        assertThatThrownBy(() -> DataFile.discardUnused(directory)).hasMessageContaining("missing or damaged");
        Files.write(file, new byte[256 << 10]);
        DataFile.discardUnused(directory);
        assertThat(file).doesNotExist();
    }
}
