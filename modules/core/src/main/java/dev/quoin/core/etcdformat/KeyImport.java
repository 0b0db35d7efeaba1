package dev.quoin.core.etcdformat;

import dev.quoin.api.storage.BulkLoad;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageException;
import dev.quoin.core.store.KvRecord;
import dev.quoin.core.store.RevisionBump;
import dev.quoin.core.store.RevisionLoader;
import dev.quoin.core.store.SortingLoader;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.VersionSink;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Loads the key bucket of an etcd database into a new store. Used by one thread. */
final class KeyImport {
    private static final Logger LOG = LoggerFactory.getLogger(KeyImport.class);

    /** A smaller file is loaded faster with transactions, which need no scratch files. */
    private static final long MIN_BULK_BYTES = 8 << 20;

    private final EtcdFile file;
    private final LongConsumer progress;
    private long processedBytes;
    private long lastRevision;
    private long bump = RevisionBump.NONE;

    KeyImport(EtcdFile file, LongConsumer progress) {
        this.file = file;
        this.progress = progress;
    }

    /** Loads the keys, and returns the loader for the other tables, which the caller closes. */
    RevisionLoader load(StorageBackend backend) throws IOException {
        Optional<BulkLoad> bulk = file.size() < MIN_BULK_BYTES ? Optional.empty() : backend.bulkLoad();
        OptionalLong size = bulk.isPresent() ? loadInBulk(bulk.get()) : OptionalLong.empty();
        RevisionLoader loader = new RevisionLoader(backend, size.orElse(0));
        try {
            if (size.isEmpty()) {
                processedBytes = 0;
                file.rows(EtcdBuckets.KEY, into(loader, 1));
            }
            if (bump != RevisionBump.NONE) {
                RevisionBump.write(loader.rows(Long.BYTES), bump);
            }
            loader.pass(Math.max(Store.FIRST_REVISION, lastRevision));
            return loader;
        } catch (IOException | RuntimeException e) {
            loader.close();
            throw e;
        }
    }

    /** Returns the revision of the last row, or 0 if there is none. */
    long lastRevision() {
        return lastRevision;
    }

    /** Returns the size of the store, or nothing if the store is still empty and needs transactions. */
    private OptionalLong loadInBulk(BulkLoad load) throws IOException {
        try (load) {
            long size;
            try (SortingLoader loader = new SortingLoader(load)) {
                try (BulkLoad.Sorter leaves = load.newSorter()) {
                    file.rowsInFileOrder(EtcdBuckets.KEY, leaves, into(loader, 2));
                }
                size = loader.write(bytes -> processed(bytes, 2));
            } catch (StorageException | SortingLoader.RepeatedChangeException e) {
                LOG.atWarn()
                        .addKeyValue("reason", e.getMessage())
                        .log("cannot load the keys in bulk; writing them one by one");
                return OptionalLong.empty();
            }
            load.finish();
            return OptionalLong.of(size);
        }
    }

    private EtcdFile.RowReader into(VersionSink sink, int passes) {
        return (key, value) -> {
            RevisionKey revision = RevisionKey.read(key);
            if (revision.tombstone()) {
                sink.delete(revision.main(), (int) revision.sub(), tombstoneKey(value));
            } else if (value.hasRemaining()) {
                sink.set(revision.main(), (int) revision.sub(), value);
            } else {
                bump = Math.max(bump, revision.main());
            }
            lastRevision = Math.max(lastRevision, revision.main());
            processed(value.remaining(), passes);
        };
    }

    private void processed(int valueBytes, int passes) {
        processedBytes += RevisionKey.SIZE + valueBytes;
        progress.accept(processedBytes / passes);
    }

    private static byte[] tombstoneKey(ByteBuffer value) {
        byte[] key = KvRecord.keyOf(value);
        if (key.length == 0) {
            throw new IllegalArgumentException("the tombstone has no key, expected one");
        }
        return key;
    }
}
