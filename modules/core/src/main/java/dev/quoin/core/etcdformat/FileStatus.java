package dev.quoin.core.etcdformat;

import dev.quoin.core.store.Keys;
import dev.quoin.core.store.KvRecord;
import dev.quoin.etcd.files.bbolt.BboltException;
import dev.quoin.etcd.files.bbolt.BboltFile;
import dev.quoin.etcd.files.bbolt.BucketCursor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The status of a file, as {@code etcdutl snapshot status} reports it.
 *
 * @param hash the hash of the names, keys and values of all buckets
 * @param revision the last revision that changed a key
 * @param totalKeys the number of live keys
 * @param totalSize the database size in bytes
 * @param version the etcd version that wrote the file, empty before 3.6
 */
public record FileStatus(int hash, long revision, long totalKeys, long totalSize, String version) {
    /**
     * Reads a whole file and validates every page.
     *
     * @throws IOException naming the file and the defect
     */
    public static FileStatus of(EtcdFile file) throws IOException {
        Walk walk = new Walk(file);
        file.bbolt().check(walk);
        if (walk.firstDefect != null) {
            throw walk.firstDefect;
        }
        return new FileStatus(
                (int) walk.crc.getValue(),
                walk.revision,
                walk.live,
                file.bbolt().size(),
                file.storageVersion());
    }

    private static final class Walk implements BboltFile.RowVisitor, EtcdFile.RowReader {
        private final EtcdFile file;
        private final CRC32C crc = new CRC32C();
        private final LongMap alive = new LongMap();
        private byte[] bucket = Keys.EMPTY;
        private long live;
        private long revision;

        /** Reported only if all pages are valid, because a damaged page explains an invalid row. */
        private @Nullable BboltException firstDefect;

        Walk(EtcdFile file) {
            this.file = file;
        }

        @Override
        public void visit(int depth, BucketCursor row) {
            if (firstDefect != null) {
                return;
            }
            try {
                if (depth == 0) {
                    beginBucket(row);
                } else {
                    file.read(bucket, row, this);
                }
            } catch (BboltException e) {
                firstDefect = e;
            }
        }

        private void beginBucket(BucketCursor row) throws BboltException {
            if (!row.isBucket()) {
                throw new BboltException(file.path(), "has a value outside all buckets, expected none");
            }
            byte[] name = Keys.copy(row.key());
            crc.update(name);
            bucket = Arrays.equals(name, EtcdBuckets.KEY) ? EtcdBuckets.KEY : name;
        }

        @Override
        public void row(ByteBuffer key, ByteBuffer value) {
            crc.update(key.duplicate());
            crc.update(value.duplicate());
            if (bucket == EtcdBuckets.KEY) {
                count(RevisionKey.read(key), value);
            }
        }

        private void count(RevisionKey key, ByteBuffer value) {
            revision = key.main();
            long hash = LongMap.hash(KvRecord.keyOf(value));
            long now = key.tombstone() ? 0 : 1;
            live += now - alive.get(hash);
            alive.put(hash, now);
        }
    }
}
