package dev.quoin.server.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.api.storage.StorageException;
import dev.quoin.backend.support.StorageErrors;
import dev.quoin.node.start.Damage;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DamagedFilesTest {
    @TempDir
    private Path dir;

    private Path data;
    private Path wal;
    private DamagedFiles files;

    @BeforeEach
    void createMember() throws IOException {
        data = dir.resolve("data");
        wal = Files.createDirectories(dir.resolve("wal"));
        files = new DamagedFiles(data, wal);
        try (DataDirectory directory = DataDirectory.open(data)) {
            directory.record(new MemberFile(new MemberIdentity(1, 2), "rocksdb", "raft", 3));
            Files.writeString(directory.store().resolve("table"), "rows");
        }
        Files.writeString(wal.resolve("segment"), "entries");
    }

    @Test
    void keepsEveryCopyAndLeavesAnEmptyDirectory() throws IOException {
        Files.writeString(data.resolve("backup.db"), "");
        assertThat(files.moveAside("first")).isEqualTo(data.resolve("damaged-1"));
        assertThat(DataDirectory.check(data)).isEmpty();
        assertThat(files.markedReason()).isNull();
        files.requireVolumes();

        createMember();
        files.moveAside("second");
        assertThat(files.keptCount()).isEqualTo(2);
        assertThat(data.resolve("damaged-1/member/store/table")).hasContent("rows");
        assertThat(data.resolve("damaged-2/member/damaged")).hasContent("second");
        assertThat(wal.resolve("damaged-1/segment")).hasContent("entries");
    }

    @Test
    void anyContentOfMarkerMarksDamage() throws IOException {
        Path marker = Files.createFile(data.resolve("member/damaged"));
        assertThat(files.markedReason()).contains("marks the data as damaged");
        Files.write(marker, new byte[] {-1, 0, -2});
        assertThat(files.markedReason()).isNotNull();
        files.unmark();
        assertThat(files.markedReason()).isNull();
    }

    @Test
    void refusesVolumesThatAreNotMounted() throws IOException {
        files.requireVolumes();
        assertRefused(new DamagedFiles(dir.resolve("volume/data"), null), "does not exist");
        assertRefused(new DamagedFiles(dir.resolve("empty"), wal), "mount the data volume");
        Files.delete(wal.resolve("segment"));
        assertRefused(files, "mount the log volume");
        // This is also the state after a crash between the two moves.
        files.mark("lost");
        files.requireVolumes();
    }

    @Test
    void requiresSpaceForSecondStore() throws IOException {
        assertThat(files.lackOfSpace()).isNull();
        // A sparse file is as large as the volume without filling it.
        try (RandomAccessFile table =
                new RandomAccessFile(data.resolve("member/store/table").toFile(), "rw")) {
            table.setLength(data.toFile().getTotalSpace());
        }
        assertThat(files.lackOfSpace()).contains("MiB of free space in " + data);
    }

    @Test
    void tellsDamageFromOtherFailures() throws IOException {
        assertThat(Damage.of(new IllegalStateException(StorageErrors.corrupt(data, "bad page"))))
                .isEqualTo(data + ": bad page");
        Throwable wrongKey = new ConfigException("another key").initCause(StorageErrors.corrupt(data, "bad tag"));
        for (Throwable cause : List.of(wrongKey, new AccessDeniedException("file"))) {
            assertThat(Damage.of(new StorageException(StorageException.Kind.CORRUPT, "unreadable", cause)))
                    .isNull();
        }
        assertThat(Damage.of(StorageErrors.incompatible("another key"))).isNull();
        assertThat(Damage.of(new StorageException(StorageException.Kind.IO, "I/O error")))
                .isNull();
        Path identity = Files.writeString(data.resolve("member/identity"), "garbage");
        assertThat(Damage.of(catchThrowable(() -> DataDirectory.check(data)))).contains("is damaged");
        Files.writeString(identity, "quoin-data 2\n");
        assertThat(Damage.of(catchThrowable(() -> DataDirectory.check(data)))).isNull();
    }

    private static void assertRefused(DamagedFiles files, String message) {
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(files::requireVolumes)
                .withMessageContaining(message);
    }
}
