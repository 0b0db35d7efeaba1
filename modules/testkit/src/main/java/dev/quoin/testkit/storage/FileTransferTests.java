package dev.quoin.testkit.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.storage.FileTransfer;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageCapability;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.testkit.rule.Rule;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

/** Tests {@link FileTransfer}, if the backend offers it. */
@Rule("An export must hold exactly the commits before it, and an import must restore them.")
public interface FileTransferTests extends StorageFixture {
    /** An export holds the unsynced commits before it, and nothing that the store does later. */
    @Test
    default void exportedFilesKeepTheirState() {
        Path copy = folder().resolve("copy");
        Map<String, String> expected;
        try (StorageBackend backend = open()) {
            FileTransfer transfer = transferOf(backend);
            expected = commitSample(backend, 1);
            try (FileTransfer.Export export = transfer.beginExport()) {
                Map<String, String> later = commitSample(backend, 2);
                transfer.beginExport().close();
                backend.sync();
                if (provider().capabilities().contains(StorageCapability.RECLAIM)) {
                    backend.reclaim();
                }
                importFiles(copy, contentOf(export), 1);
                assertThat(Records.all(backend, TWO)).isEqualTo(later);
            }
            try (StorageBackend opened = open(copy, ONE, TWO)) {
                assertThat(transferOf(opened).format())
                        .isEqualTo(transfer.format())
                        .hasSizeBetween(1, 256);
                assertThat(opened.appliedIndex()).isEqualTo(1);
                assertThat(opened.durableIndex()).isEqualTo(1);
                assertThat(Records.all(opened, ONE)).isEqualTo(expected);
                Records.commit(opened, 2, ONE, "new", "v");
            }
        }
        try (StorageBackend opened = open(copy, ONE, TWO)) {
            assertThat(Records.all(opened, ONE)).containsEntry("new", "v");
            assertThat(Records.all(opened, TWO)).isEqualTo(expected);
        }
    }

    /** An import refuses a file that is damaged, truncated or missing, unless no record depends on the lost bytes. */
    @Test
    @Rule("An import must refuse a file that is damaged, truncated or missing.")
    default void importDoesNotCopyDamage() {
        Map<String, String> expected;
        Map<String, byte[]> intact;
        try (StorageBackend backend = open()) {
            FileTransfer transfer = transferOf(backend);
            expected = commitSample(backend, 1);
            try (FileTransfer.Export export = transfer.beginExport()) {
                intact = contentOf(export);
            }
        }
        intact.forEach((name, content) -> {
            Map<String, byte[]> files = new LinkedHashMap<>(intact);
            files.put(name, Arrays.copyOf(content, content.length / 2));
            assertRefusedOrIntact(name + "-truncated", files, expected);
            for (int sixths = 1; sixths < 6 && content.length > 0; sixths += 2) {
                byte[] damaged = content.clone();
                damaged[content.length / 6 * sixths] ^= 1;
                files.put(name, damaged);
                assertRefusedOrIntact(name + "-damaged-" + sixths, files, expected);
            }
            files.remove(name);
            assertRefusedOrIntact(name + "-missing", files, expected);
        });
    }

    /** An import refuses another index, and names that the engine does not export. */
    @Test
    @Rule("An import must refuse another index, and file names that the engine does not export.")
    default void importRefusesOtherIndexAndForeignNames() {
        try (StorageBackend backend = open()) {
            FileTransfer transfer = transferOf(backend);
            commitSample(backend, 2);
            try (FileTransfer.Export export = transfer.beginExport()) {
                Map<String, byte[]> files = contentOf(export);
                for (long index : List.of(1L, 3L)) {
                    assertThatThrownBy(() -> importFiles(folder().resolve("at-" + index), files, index))
                            .isInstanceOf(StorageException.class);
                }
                files.put("../outside", new byte[1]);
                assertThatThrownBy(() -> importFiles(folder().resolve("copy"), files, 2))
                        .isInstanceOf(StorageException.class);
                assertThat(folder().resolve("outside")).doesNotExist();
            }
        }
    }

    private void assertRefusedOrIntact(String fault, Map<String, byte[]> files, Map<String, String> expected) {
        Path copy = folder().resolve(fault);
        try {
            importFiles(copy, files, 1);
        } catch (StorageException refused) {
            return;
        }
        try (StorageBackend opened = open(copy, ONE, TWO)) {
            assertThat(Records.all(opened, ONE)).as(fault).isEqualTo(expected);
            assertThat(Records.all(opened, TWO)).as(fault).isEqualTo(expected);
        }
    }

    private FileTransfer transferOf(StorageBackend backend) {
        Assumptions.assumeTrue(backend.fileTransfer().isPresent(), "the backend does not offer file transfer");
        assertThat(provider().capabilities()).contains(StorageCapability.FILE_TRANSFER);
        return backend.fileTransfer().orElseThrow();
    }

    private void importFiles(Path directory, Map<String, byte[]> files, long index) {
        try (StorageBackend fresh = open(directory, ONE, TWO);
                FileTransfer.Import target = transferOf(fresh).beginImport()) {
            files.forEach((name, content) -> {
                target.beginFile(name);
                int half = content.length / 2;
                target.write(ByteBuffer.wrap(content, 0, half));
                target.write(ByteBuffer.wrap(content, half, content.length - half));
            });
            target.finish(index);
        }
    }

    /** Commits the same small and large values to both tables. */
    private static Map<String, String> commitSample(StorageBackend backend, long index) {
        Random random = new Random(index);
        try (WriteTxn txn = backend.begin()) {
            for (int i = 0; i < 100; i++) {
                byte[] value = new byte[100 * i];
                random.nextBytes(value);
                txn.put(ONE, Records.bytes("k" + i), value);
                txn.put(TWO, Records.bytes("k" + i), value);
            }
            txn.commit(index);
        }
        return Records.all(backend, ONE);
    }

    private static Map<String, byte[]> contentOf(FileTransfer.Export export) {
        Map<String, byte[]> files = new LinkedHashMap<>();
        for (FileTransfer.StoreFile file : export.files()) {
            assertThat(file.name()).matches(FileTransfer.FILE_NAME);
            byte[] content = new byte[Math.toIntExact(file.size())];
            int half = content.length / 2;
            export.read(file, 0, ByteBuffer.wrap(content, 0, half));
            export.read(file, half, ByteBuffer.wrap(content, half, content.length - half));
            files.put(file.name(), content);
        }
        return files;
    }
}
