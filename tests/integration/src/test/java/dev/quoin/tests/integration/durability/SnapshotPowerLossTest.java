package dev.quoin.tests.integration.durability;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.consensus.Membership;
import dev.quoin.api.consensus.SnapshotMeta;
import dev.quoin.api.consensus.SnapshotSource;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.core.etcdformat.Backup;
import dev.quoin.core.snapshot.FileSnapshot;
import dev.quoin.core.snapshot.IncomingSnapshot;
import dev.quoin.core.snapshot.OutgoingSnapshot;
import dev.quoin.core.snapshot.ReplaceableBackend;
import dev.quoin.core.store.Store;
import dev.quoin.server.host.FileDisk;
import dev.quoin.testkit.crash.CrashExplorer;
import dev.quoin.testkit.crash.Workload;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Cuts the power while a real store is replaced by each form of snapshot. The consensus engine drops its log and its
 * copy of the snapshot after the installation, so the new store must be durable by then. The sender has history
 * generations, which the receiver keeps unless the snapshot is for etcd.
 */
@Tag("full")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SnapshotPowerLossTest {
    private static final long OLD_INDEX = 1;
    private static final int OLD_STORE = 1;
    private static final int INSTALLED = 2;

    @TempDir
    static Path sources;

    private static long index;
    private static List<String> retained;

    @BeforeAll
    @Timeout(120)
    static void createSnapshots() throws Exception {
        BusyMember.create(sources.resolve("sender"), "rocksdb");
        RealFiles.createMember(sources.resolve("sender"), List.of());
        try (ReplaceableBackend sender = RealFiles.openStore(sources.resolve("sender"), "rocksdb")) {
            index = sender.appliedIndex();
            retained = Retained.of(Store.open(sender));
            try (OutgoingSnapshot rows =
                    new OutgoingSnapshot(meta(index), Store.open(sender).pin().view())) {
                Files.copy(Channels.newInputStream(rows), sources.resolve("rows"));
            }
            OutgoingSnapshot fallback =
                    new OutgoingSnapshot(meta(index), Store.open(sender).pin().view());
            try (SnapshotSource files = sender.transfers().withFiles(fallback, Long.MAX_VALUE)) {
                ((FileSnapshot) files).offer(sender.transfers()::respond, () -> {});
                Files.copy(Channels.newInputStream(files), sources.resolve("files"));
            }
            Files.write(sources.resolve("etcd"), database(sender));
        }
    }

    @ParameterizedTest
    @CsvSource({"rows, lmdb, 81", "files, rocksdb, 70", "etcd, lmdb, 0"})
    @Tag("gate")
    void storeIsOldOrNew(String form, String backend, byte firstByte, @TempDir Path directory) throws Exception {
        explore(form, backend, firstByte, directory);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rocksdb", "mapdb"})
    void otherBackendsInstallRows(String backend, @TempDir Path directory) throws Exception {
        explore("rows", backend, (byte) 'Q', directory);
    }

    private static void explore(String form, String backend, byte firstByte, Path directory) throws Exception {
        assertThat(Files.readAllBytes(sources.resolve(form))).startsWith(firstByte);
        Path root = Files.createDirectory(directory.resolve("disk")).toRealPath();
        CrashExplorer.Verifier verifier = (copy, acknowledged) -> {
            try (ReplaceableBackend store = RealFiles.openStore(copy.resolve("data"), backend)) {
                if (acknowledged == INSTALLED || store.appliedIndex() > OLD_INDEX) {
                    assertThat(store.appliedIndex()).isEqualTo(index);
                    assertThat(new String(database(store), ISO_8859_1)).contains(RealFiles.VALUE);
                    Store installed = Store.open(store);
                    assertThat(Retained.of(installed)).isEqualTo(retained);
                    assertThat(installed.generations() == 0).isEqualTo(form.equals("etcd"));
                } else if (acknowledged == OLD_STORE) {
                    assertThat(store.appliedIndex()).isEqualTo(OLD_INDEX);
                }
            }
        };
        RealFiles.explorer(root, verifier, ".* of .*\\.scratch")
                .run(
                        Receiver.class,
                        List.of(root + "/data", backend, sources.resolve(form).toString(), Long.toString(index)));
    }

    private static SnapshotMeta meta(long at) {
        return new SnapshotMeta(at, 2, Membership.empty());
    }

    /** Returns the whole state as an etcd database. */
    private static byte[] database(StorageBackend store) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Backup backup = Backup.of(store, new FileDisk(), sources);
                WritableByteChannel channel = Channels.newChannel(bytes)) {
            for (ByteBuffer chunk = backup.next(); chunk != null; chunk = backup.next()) {
                channel.write(chunk);
            }
        }
        return Arrays.copyOf(bytes.toByteArray(), bytes.size() - Backup.TRAILER);
    }

    /** Creates a store, installs a snapshot, and restarts, which deletes the old store. */
    static final class Receiver {
        private Receiver() {}

        public static void main(String[] arguments) {
            Workload.run(workload -> {
                Path dataDir = Path.of(arguments[0]);
                workload.skipCrashes();
                try (ReplaceableBackend store = RealFiles.openStore(dataDir, arguments[1])) {
                    try (WriteTxn txn = store.begin()) {
                        txn.commit(OLD_INDEX);
                    }
                    store.sync();
                    workload.returned(OLD_STORE);
                    workload.begin("the installation");
                    IncomingSnapshot sink =
                            new IncomingSnapshot(meta(Long.parseLong(arguments[3])), store, Runnable::run, () -> {});
                    sink.write(ByteBuffer.wrap(Files.readAllBytes(Path.of(arguments[2]))));
                    sink.commit();
                    workload.returned(INSTALLED);
                    workload.begin("the restart");
                }
                RealFiles.openStore(dataDir, arguments[1]).close();
                workload.returned(INSTALLED);
            });
        }
    }
}
