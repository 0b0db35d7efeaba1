package dev.quoin.backend.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.storage.FileTransfer;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.StorageException;
import dev.quoin.testkit.crash.CrashExplorer;
import dev.quoin.testkit.crash.Workload;
import dev.quoin.testkit.storage.Records;
import dev.quoin.testkit.storage.StorageFixture;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RocksdbImportPowerLossTest {
    private static final long INDEX = 7;

    /** Opening the store rewrites some of its files, so the power must fail before that. */
    @Test
    void importedFilesAreDurableBeforeTheyAreOpened(@TempDir Path directory) throws Exception {
        Path sender = Files.createDirectory(directory.resolve("sender"));
        Path root = Files.createDirectories(directory.resolve("disk/store")).resolveSibling("");
        new CrashExplorer(root, (copy, acknowledged) -> {
                    if (acknowledged > 0) {
                        try (StorageBackend store = open(copy.resolve("store"))) {
                            assertThat(Records.all(store, StorageFixture.ONE)).containsEntry("key", "value");
                        }
                    }
                })
                .run(Receiver.class, List.of(sender.toString(), root + "/store"));
    }

    /** The files are synced on another thread, whose failure must not get lost. */
    @Test
    void importFailsIfSyncOfAnyFileFails(@TempDir Path directory) throws Exception {
        Path sender = Files.createDirectory(directory.resolve("sender"));
        Path root = Files.createDirectory(directory.resolve("disk"));

        new CrashExplorer(root, (copy, acknowledged) -> {})
                .run(FailingReceiver.class, List.of(sender.toString(), root.toString()));

        assertThat(root.resolve("store0")).isDirectory();
    }

    private static void transfer(FileTransfer.Export from, FileTransfer.Import to) {
        for (var file : from.files()) {
            ByteBuffer content = ByteBuffer.allocate(Math.toIntExact(file.size()));
            from.read(file, 0, content);
            to.beginFile(file.name());
            to.write(content.flip());
        }
        to.finish(INDEX);
    }

    private static StorageBackend open(Path directory) {
        RocksdbBackendProvider provider = new RocksdbBackendProvider();
        return provider.open(
                provider.configSpec().read(Map.of()),
                new StorageBackendContext(directory, List.of(StorageFixture.ONE)));
    }

    static final class Receiver {
        private Receiver() {}

        public static void main(String[] arguments) {
            Workload.run(workload -> {
                workload.skipCrashes();
                try (StorageBackend sender = open(Path.of(arguments[0]));
                        StorageBackend receiver = open(Path.of(arguments[1]))) {
                    Records.commit(sender, INDEX, StorageFixture.ONE, "key", "value");
                    try (FileTransfer.Export from =
                                    sender.fileTransfer().orElseThrow().beginExport();
                            FileTransfer.Import to =
                                    receiver.fileTransfer().orElseThrow().beginImport()) {
                        transfer(from, to);
                    }
                    workload.returned(1);
                }
            });
        }
    }

    static final class FailingReceiver {
        /** The last file's sync could run before or after that of {@code CURRENT}, so each failure is repeated. */
        private static final int ROUNDS = 5;

        private FailingReceiver() {}

        public static void main(String[] arguments) {
            Workload.run(workload -> {
                workload.skipCrashes();
                try (StorageBackend sender = open(Path.of(arguments[0]))) {
                    Records.commit(sender, INDEX, StorageFixture.ONE, "key", "value");
                    try (FileTransfer.Export from =
                            sender.fileTransfer().orElseThrow().beginExport()) {
                        for (int i = 0; i < ROUNDS * from.files().size(); i++) {
                            Path store = Files.createDirectory(Path.of(arguments[1], "store" + i));
                            failSync(workload, from, store, i % from.files().size());
                        }
                    }
                }
            });
        }

        private static void failSync(Workload workload, FileTransfer.Export from, Path store, int file) {
            try (StorageBackend receiver = open(store);
                    FileTransfer.Import to =
                            receiver.fileTransfer().orElseThrow().beginImport()) {
                workload.injectOnce(Workload.Fault.SYNC_ERROR, file);
                assertThatThrownBy(() -> transfer(from, to), "the sync of file %d failed", file)
                        .isInstanceOf(StorageException.class);
            }
        }
    }
}
