package dev.quoin.core.etcdformat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.core.store.Compaction;
import dev.quoin.core.store.KeyHash;
import dev.quoin.core.store.Keys;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreTxn;
import dev.quoin.core.store.StoreView;
import dev.quoin.etcd.files.bbolt.Rows;
import dev.quoin.protocol.mvcc.KeyValue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * etcd stores a revision bump as a row that has no value. etcd includes that row in hashes and never compacts it. Quoin
 * must do the same.
 */
class RevisionBumpTest {
    private static final long BUMPED = 1002;

    @TempDir
    Path directory;

    private int files;

    @Test
    void hashesImportedBumpAfterWritesAndCompactions() throws IOException {
        Store store = restore(bumpedByEtcd(), 0);
        assertHash(store, bump(put(keys(), "a", 2), BUMPED));

        apply(store, txn -> txn.put("b".getBytes(UTF_8), Keys.EMPTY, 0, 0, 0));
        SmallBucket written = put(bump(put(keys(), "a", 2), BUMPED), "b", BUMPED + 1);
        assertHash(store, written);
        compact(store);
        assertHash(store, written);

        apply(store, txn -> txn.delete("a".getBytes(UTF_8)));
        apply(store, txn -> txn.delete("b".getBytes(UTF_8)));
        compact(store);
        assertHash(store, bump(keys(), BUMPED));
    }

    @Test
    void restoreBumpsAsEtcdutlDoes() throws IOException {
        Store store = restore(write(put(keys(), "a", 2), new SmallBucket(EtcdBuckets.META)), 1000);
        assertThat(store.revision()).isEqualTo(BUMPED);
        assertHash(store, bump(put(keys(), "a", 2), BUMPED));
    }

    @Test
    void bumpOfEmptyStoreCountsFromZero() throws IOException {
        Store store = restore(write(keys(), new SmallBucket(EtcdBuckets.META)), 1000);
        assertThat(store.revision()).isEqualTo(1000);
        assertHash(store, bump(keys(), 1000));
    }

    @Test
    void secondBumpReplacesTheFirst() throws IOException {
        assertHash(restore(bumpedByEtcd(), 1000), bump(put(keys(), "a", 2), BUMPED + 1000));
    }

    /** Older etcd releases compact a deletion at the last revision, so only the compaction records that revision. */
    @ParameterizedTest
    @CsvSource({
        // Last row, scheduled compaction, finished compaction, bump, restored revision. 0 means none.
        "5, 3, 3, 0, 5",
        "5, 9, 9, 0, 9",
        "5, 9, 3, 0, 9",
        "5, 9, 0, 0, 9",
        "5, 0, 9, 0, 9",
        "0, 9, 9, 0, 9",
        "5, 3, 3, 100, 105",
        "5, 9, 9, 100, 109",
        "0, 9, 9, 100, 109"
    })
    void continuesAfterLastRowOrCompaction(long row, long scheduled, long finished, long bump, long expected)
            throws IOException {
        SmallBucket meta = new SmallBucket(EtcdBuckets.META);
        if (finished > 0) {
            meta.put(EtcdBuckets.FINISHED_COMPACT, revision(finished));
        }
        if (scheduled > 0) {
            meta.put(EtcdBuckets.SCHEDULED_COMPACT, revision(scheduled));
        }
        Store store = restore(write(row == 0 ? keys() : put(keys(), "a", row), meta), bump);
        assertThat(store.revision()).isEqualTo(expected);
        assertThat(store.compacted()).isEqualTo(bump > 0 ? expected : Math.max(scheduled, finished));

        apply(store, txn -> txn.put("b".getBytes(UTF_8), Keys.EMPTY, 0, 0, 0));
        assertThat(store.revision()).isEqualTo(expected + 1);
    }

    @Test
    void backupContainsBump() throws Exception {
        Store store = restore(bumpedByEtcd(), 0);
        assertBackup(store, bump(put(keys(), "a", 2), BUMPED));
        apply(store, txn -> txn.put("b".getBytes(UTF_8), Keys.EMPTY, 0, 0, 0));
        assertBackup(store, put(bump(put(keys(), "a", 2), BUMPED), "b", BUMPED + 1));
    }

    private static SmallBucket keys() {
        return new SmallBucket(EtcdBuckets.KEY);
    }

    private static byte[] revision(long main) {
        return new RevisionKey(main, 0, false).encode();
    }

    private static SmallBucket put(SmallBucket keys, String key, long revision) {
        KeyValue record = KeyValue.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setCreateRevision(revision)
                .setModRevision(revision)
                .setVersion(1)
                .build();
        return keys.put(revision(revision), record.toByteArray());
    }

    private static SmallBucket bump(SmallBucket keys, long revision) {
        return keys.put(revision(revision), Keys.EMPTY);
    }

    private Path bumpedByEtcd() throws IOException {
        return write(
                bump(put(keys(), "a", 2), BUMPED),
                new SmallBucket(EtcdBuckets.META).put(EtcdBuckets.SCHEDULED_COMPACT, revision(BUMPED)));
    }

    private Path write(SmallBucket keys, SmallBucket meta) throws IOException {
        Path file = directory.resolve("db" + files++);
        EtcdFixture.writeDatabase(file, keys, meta);
        return file;
    }

    private static Store restore(Path file, long bump) throws IOException {
        StorageBackend backend = RandomStore.backend();
        try (EtcdFile read = EtcdFile.open(file, 0)) {
            Restorer.run(read, backend, new Restorer.Target(1, 1, bump, null), bytes -> {});
        }
        return Store.open(backend);
    }

    private static void apply(Store store, Consumer<StoreTxn> request) {
        StoreTxn txn = store.begin();
        request.accept(txn);
        txn.endRequest();
        store.commit(txn, store.backend().appliedIndex() + 1);
    }

    private static void compact(Store store) {
        long revision = store.revision();
        apply(store, txn -> txn.compact(revision));
        assertThat(new Compaction(store, 100, new TestClock()).step()).isTrue();
    }

    /** Returns etcd's hash of a key bucket, including all of its rows. */
    private static int hash(SmallBucket keys) {
        CRC32C crc = new CRC32C();
        crc.update(EtcdBuckets.KEY);
        try (Rows rows = keys.open()) {
            while (rows.next()) {
                crc.update(rows.key());
                crc.update(rows.value());
            }
        }
        return (int) crc.getValue();
    }

    private static void assertHash(Store store, SmallBucket expected) {
        try (StoreView view = store.openView()) {
            assertThat(KeyHash.of(view, 0).hash()).isEqualTo(hash(expected));
        }
    }

    private void assertBackup(Store store, SmallBucket expected) throws Exception {
        Path file = directory.resolve("backup" + files++);
        BackupTest.write(store, file);
        try (EtcdFile read = EtcdFile.open(file, Backup.TRAILER)) {
            assertThat(FileHash.of(read, 0).hash()).isEqualTo(hash(expected));
        }
    }
}
