package dev.quoin.backend.lmdb.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.backend.lmdb.lib.Environment;
import dev.quoin.backend.lmdb.lib.Lmdb;
import dev.quoin.backend.lmdb.lib.NativeLibrary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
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

    @Test
    void createsTheSameFileAsLmdb(@TempDir Path ours, @TempDir Path theirs) throws IOException {
        Lmdb lmdb = NativeLibrary.load(Optional.empty());
        Environment.open(lmdb, theirs, 1 << 20, 1, 1).close();
        assumeTrue(Files.size(theirs.resolve(DataFile.NAME)) == 2 * Pages.SIZE, "needs a system with 4 KiB pages");
        DataFile.create(ours, 1 << 20);
        assertThat(ours.resolve(DataFile.NAME)).hasSameBinaryContentAs(theirs.resolve(DataFile.NAME));
    }
}
