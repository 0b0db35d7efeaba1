package dev.quoin.core.etcdformat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.host.DiskFile;
import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.Table;
import dev.quoin.core.lease.LeaseTable;
import dev.quoin.core.store.Compaction;
import dev.quoin.core.store.KeyHash;
import dev.quoin.core.store.Keys;
import dev.quoin.core.store.OrphansTest;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreTxn;
import dev.quoin.core.store.StoreView;
import dev.quoin.core.store.Tables;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a store survives a round trip through etcd's snapshot format. */
class BackupTest {
    @TempDir
    Path directory;

    @Test
    void restoredStoreEqualsOriginal() throws Exception {
        for (int seed = 0; seed < 40; seed++) {
            RandomStore made = new RandomStore(seed);
            made.change(9 + seed * 20);
            if (seed % 4 == 1) {
                made.compact(seed);
                made.change(30);
            }
            made.environment();
            Path file = directory.resolve("snapshot-" + seed);
            write(made.store(), file);
            compare(made.store(), restored(file), seed % 4 == 1, "seed " + seed);
            hashes(made.store(), file, "seed " + seed);
            Files.delete(file);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void orphanOfAnEarlierBuildDoesNotReturnAfterRestore(boolean isPutAgain) throws Exception {
        Store store = Store.open(RandomStore.backend());
        OrphansTest.leaveOrphan(store);
        if (isPutAgain) {
            StoreTxn txn = store.begin();
            txn.put(new byte[] {'z'}, Keys.EMPTY, 0, 0, 0);
            txn.endRequest();
            txn.compact(txn.revision());
            store.commit(txn, 10);
        }
        finishCompaction(store);
        assertThat(rows(store, Tables.HISTORY)).hasSize(1);
        Path file = directory.resolve("snapshot");
        write(store, file);
        Store restored = restored(file);
        finishCompaction(restored);
        assertThat(rows(restored, Tables.HEAD)).isEqualTo(rows(store, Tables.HEAD));
        assertThat(rows(restored, Tables.HISTORY)).isEmpty();
    }

    private static void finishCompaction(Store store) {
        Compaction compaction = new Compaction(store, 10, new TestClock());
        while (compaction.isPending()) {
            compaction.step();
        }
    }

    @Test
    void snapshotForClientOmitsLeaseCheckpoints() throws Exception {
        RandomStore made = new RandomStore(1);
        made.environment();
        Path file = directory.resolve("snapshot");
        write(Backup.of(made.store()), file);
        try (StoreView view = restored(file).openView()) {
            assertThat(LeaseTable.find(view.backend(), 2)).isEqualTo(new LeaseTable.Row(2, 120, 0));
        }
    }

    @Test
    void clientGetsEtcdsChunksOfAnOrdinaryFile() {
        try (Backup backup = Backup.of(storeOf(33))) {
            assertThat(backup.next().remaining()).isEqualTo(32 << 10);
        }
    }

    @Test
    void statusReadsTheFileOnce() throws Exception {
        Path file = directory.resolve("snapshot");
        write(storeOf(4), file);
        AtomicLong readBytes = new AtomicLong();
        try (FileChannel channel = FileChannel.open(file);
                EtcdFile read = EtcdFile.open(file, counted(channel, readBytes), Backup.TRAILER)) {
            assertThat(FileStatus.of(read).totalKeys()).isEqualTo(4);
        }
        assertThat(readBytes.get()).isBetween(4L << 20, 5L << 20);
    }

    private static DiskFile counted(FileChannel channel, AtomicLong readBytes) {
        InvocationHandler handler = (_, method, args) -> switch (method.getName()) {
            case "read" -> {
                int bytes = channel.read((ByteBuffer) args[0], (long) args[1]);
                readBytes.addAndGet(bytes);
                yield bytes;
            }
            case "size" -> channel.size();
            default -> null;
        };
        return (DiskFile)
                Proxy.newProxyInstance(DiskFile.class.getClassLoader(), new Class<?>[] {DiskFile.class}, handler);
    }

    /** Returns a store with values of 1 MiB. */
    private static Store storeOf(int keys) {
        Store store = Store.open(RandomStore.backend());
        byte[] value = new byte[1 << 20];
        for (int i = 1; i <= keys; i++) {
            StoreTxn txn = store.begin();
            txn.put(Keys.ofLong(i), value, 0, value.length, 0);
            txn.endRequest();
            store.commit(txn, i);
        }
        return store;
    }

    static void write(Store store, Path file) throws Exception {
        write(Backup.of(store.pin()), file);
    }

    private static void write(Backup backup, Path file) throws Exception {
        MessageDigest digest = MessageDigest.getInstance("SHA-256");
        long size;
        try (backup;
                FileChannel out = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            size = backup.size();
            for (ByteBuffer chunk = backup.next(); chunk != null; chunk = backup.next()) {
                out.write(chunk);
            }
        }
        byte[] content = Files.readAllBytes(file);
        assertThat(content.length).isEqualTo(size);
        assertThat(content.length % 512).isEqualTo(Backup.TRAILER);
        digest.update(content, 0, content.length - Backup.TRAILER);
        assertThat(Arrays.copyOfRange(content, content.length - Backup.TRAILER, content.length))
                .isEqualTo(digest.digest());
    }

    private static Store restored(Path file) throws IOException {
        StorageBackend backend = RandomStore.backend();
        try (EtcdFile read = EtcdFile.open(file, Backup.TRAILER)) {
            Restorer.Target target = new Restorer.Target(read.consistentIndex(), read.term(), 0, null);
            Restorer.run(read, backend, target, bytes -> {});
        }
        return Store.open(backend);
    }

    private static void compare(Store before, Store after, boolean compacted, String seed) {
        assertThat(after.revision()).as(seed).isEqualTo(before.revision());
        assertThat(after.compacted()).as(seed).isEqualTo(before.compacted());
        assertThat(after.compactedDone()).as(seed).isEqualTo(before.compactedDone());
        assertThat(after.appliedTerm()).as(seed).isEqualTo(before.appliedTerm());
        assertThat(after.backend().appliedIndex())
                .as(seed)
                .isEqualTo(before.backend().appliedIndex());
        for (Table table : Tables.ALL) {
            // Skip the tables that may differ. The restored store splits its key count blocks differently, and its log
            // rows may lack the links to compacted versions.
            if (table != Tables.COUNT && !(compacted && table == Tables.LOG)) {
                TreeMap<String, String> expected = rows(before, table);
                if (table == Tables.META) {
                    // A restored store has no space to reclaim.
                    expected.remove(HexFormat.of().formatHex("peak".getBytes(UTF_8)));
                    if (compacted) {
                        // The rows that needed a later format may have been compacted.
                        String format = HexFormat.of().formatHex("format".getBytes(UTF_8));
                        expected.put(format, rows(after, table).get(format));
                    }
                }
                assertThat(rows(after, table)).as("%s %s", seed, table.name()).isEqualTo(expected);
            }
        }
        assertThat(rows(after, Tables.LOG).keySet())
                .as(seed)
                .isEqualTo(rows(before, Tables.LOG).keySet());
        try (StoreView view = after.openView()) {
            long counted = 0;
            for (String count : rows(after, Tables.COUNT).values()) {
                counted += Long.parseLong(count, 16);
            }
            assertThat(counted).as(seed).isEqualTo(rows(after, Tables.HEAD).size());
            assertThat(view.compacted()).isEqualTo(before.compacted());
        }
    }

    static TreeMap<String, String> rows(Store store, Table table) {
        TreeMap<String, String> found = new TreeMap<>();
        try (StoreView view = store.openView();
                Cursor rows = view.backend().cursor(table, null, null)) {
            for (boolean on = rows.first(); on; on = rows.next()) {
                found.put(
                        HexFormat.of().formatHex(Keys.copy(rows.key())),
                        HexFormat.of().formatHex(Keys.copy(rows.value())));
            }
        }
        return found;
    }

    /** Checks that the file, the original store and the restored store have the same hashes. */
    private static void hashes(Store before, Path file, String seed) throws IOException {
        Store after = restored(file);
        try (StoreView here = before.openView();
                StoreView existing = after.openView();
                EtcdFile read = EtcdFile.open(file, Backup.TRAILER)) {
            for (long at = Math.max(1, here.compacted()); at <= here.revision(); at += 1 + at / 5) {
                KeyHash.Result expected = KeyHash.of(here, at);
                assertThat(KeyHash.of(existing, at)).as(seed).isEqualTo(expected);
                assertThat(FileHash.of(read, at))
                        .as("%s at %d", seed, at)
                        .isEqualTo(new FileHash(expected.hash(), at, expected.compacted()));
            }
            FileStatus status = FileStatus.of(read);
            assertThat(status.totalKeys())
                    .as(seed)
                    .isEqualTo(rows(before, Tables.HEAD).size());
            assertThat(status.version()).isEqualTo("3.7.0");
            assertThat(status.totalSize()).isEqualTo(Files.size(file) - Backup.TRAILER);
        }
    }
}
