package dev.quoin.core.etcdformat;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.TextFormat;
import dev.quoin.api.host.DiskFile;
import dev.quoin.api.storage.BulkLoad;
import dev.quoin.core.wire.WireException;
import dev.quoin.etcd.files.bbolt.BboltException;
import dev.quoin.etcd.files.bbolt.BboltFile;
import dev.quoin.etcd.files.bbolt.Bucket;
import dev.quoin.etcd.files.bbolt.BucketCursor;
import dev.quoin.etcd.files.bbolt.Leaf;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An etcd database file: a snapshot, or the {@code db} file of a data directory. Rows are validated as they are read,
 * and errors name the file, the bucket and the row.
 */
public final class EtcdFile implements Closeable {
    private final Path path;
    private final BboltFile file;

    private EtcdFile(Path path, BboltFile file) {
        this.path = path;
        this.file = file;
    }

    /**
     * Opens a file.
     *
     * @param trailer the number of trailing bytes that are not part of the database
     * @throws IOException if the file is not an etcd database
     */
    public static EtcdFile open(Path path, int trailer) throws IOException {
        return open(path, BboltFile.open(path, trailer));
    }

    /**
     * Opens a file that cannot be read directly from its path because it is encrypted.
     *
     * @param path used in messages
     * @param file the decrypted content; closed when the result is closed
     */
    public static EtcdFile open(Path path, DiskFile file, int trailer) throws IOException {
        return open(path, BboltFile.open(path, file, trailer));
    }

    private static EtcdFile open(Path path, BboltFile file) throws IOException {
        EtcdFile opened = new EtcdFile(path, file);
        try {
            opened.required(EtcdBuckets.KEY);
            opened.required(EtcdBuckets.META);
            return opened;
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /** Visits a row. */
    interface RowReader {
        /**
         * Reads one row.
         *
         * @throws IllegalArgumentException if the row is invalid
         * @throws WireException if the value is not a protobuf message
         */
        void row(ByteBuffer key, ByteBuffer value);
    }

    Path path() {
        return path;
    }

    /** Returns the database size in bytes. */
    public long size() {
        return file.size();
    }

    BboltFile bbolt() {
        return file;
    }

    /** Visits the rows of a bucket in order. A missing bucket has no rows. */
    void rows(byte[] name, RowReader reader) throws IOException {
        Bucket bucket = file.root().bucket(name);
        if (bucket == null) {
            return;
        }
        rows(name, bucket.rows(), reader);
    }

    /**
     * Visits the rows of a bucket in the order of their pages, so that the file is read sequentially.
     *
     * @param leaves an empty sorter
     */
    void rowsInFileOrder(byte[] name, BulkLoad.Sorter leaves, RowReader reader) throws IOException {
        Bucket bucket = required(name);
        // The lower bound keeps the keys distinct, even if a damaged file refers to a page twice.
        bucket.leaves(leaf -> leaves.add(
                ByteBuffer.allocate(Long.BYTES + leaf.from().length)
                        .putLong(leaf.page())
                        .put(leaf.from())
                        .array(),
                leaf.below()));
        try {
            leaves.drain((key, below) -> {
                Leaf leaf = new Leaf(
                        ByteBuffer.wrap(key).getLong(), Arrays.copyOfRange(key, Long.BYTES, key.length), below);
                try {
                    rows(name, bucket.rows(leaf), reader);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }

    private void rows(byte[] name, BucketCursor rows, RowReader reader) throws IOException {
        while (rows.next()) {
            read(name, rows, reader);
        }
    }

    /** Visits the current row of a cursor over a bucket. */
    void read(byte[] name, BucketCursor row, RowReader reader) throws BboltException {
        if (row.isBucket()) {
            throw damaged(name, row.key(), "is a bucket, expected a value");
        }
        try {
            reader.row(row.key(), row.value());
        } catch (IllegalArgumentException | WireException e) {
            throw damaged(name, row.key(), String.valueOf(e.getMessage()));
        }
    }

    private Bucket required(byte[] name) throws IOException {
        Bucket bucket = file.root().bucket(name);
        if (bucket == null) {
            throw new BboltException(path, "has no bucket " + text(name) + ", expected an etcd database");
        }
        return bucket;
    }

    /**
     * Returns a value from the {@code meta} bucket, or null if the key is absent. The value must have the given size.
     */
    byte @Nullable [] meta(byte[] name, int size) throws IOException {
        byte[] value = required(EtcdBuckets.META).get(name);
        if (value != null && value.length != size) {
            throw damaged(EtcdBuckets.META, ByteBuffer.wrap(name), "has " + value.length + " bytes, expected " + size);
        }
        return value;
    }

    private long number(byte[] name) throws IOException {
        byte[] value = meta(name, Long.BYTES);
        return value == null ? 0 : ByteBuffer.wrap(value).getLong();
    }

    private @Nullable Long revision(byte[] name) throws IOException {
        byte[] value = meta(name, RevisionKey.SIZE);
        return value == null ? null : ByteBuffer.wrap(value).getLong();
    }

    /** Returns the index of the last applied entry, or 0 if none is stored. */
    public long consistentIndex() throws IOException {
        return number(EtcdBuckets.CONSISTENT_INDEX);
    }

    /** Returns the ID of the history from which the snapshot was taken, or 0 if it records none. */
    public long historyId() throws IOException {
        return number(EtcdBuckets.HISTORY);
    }

    /** Returns the term of the last applied entry, or 0 for files before etcd 3.5. */
    public long term() throws IOException {
        return number(EtcdBuckets.TERM);
    }

    /** Returns the revision of the latest scheduled or finished compaction, or null. */
    @Nullable
    Long compacted() throws IOException {
        Long scheduled = revision(EtcdBuckets.SCHEDULED_COMPACT);
        Long finished = compactedDone();
        return scheduled == null || finished != null && finished > scheduled ? finished : scheduled;
    }

    /** Returns the revision of the latest finished compaction, or null. */
    @Nullable
    Long compactedDone() throws IOException {
        return revision(EtcdBuckets.FINISHED_COMPACT);
    }

    /** Returns the consensus configuration as JSON, or null in files before etcd 3.5. */
    byte @Nullable [] confState() throws IOException {
        return required(EtcdBuckets.META).get(EtcdBuckets.CONF_STATE);
    }

    /** Returns the etcd version that wrote the file, or an empty string before etcd 3.6. */
    String storageVersion() throws IOException {
        byte[] value = required(EtcdBuckets.META).get(EtcdBuckets.STORAGE_VERSION);
        return value == null ? "" : new String(value, UTF_8);
    }

    /** Returns the members' data directory IDs. Empty unless the file was exported from Quoin. */
    Map<Long, Long> directoryIds() throws IOException {
        byte[] row = required(EtcdBuckets.META).get(EtcdBuckets.DIRECTORY_IDS);
        try {
            return row == null ? Map.of() : DirectoryIds.read(row);
        } catch (IllegalArgumentException e) {
            throw damaged(EtcdBuckets.META, ByteBuffer.wrap(EtcdBuckets.DIRECTORY_IDS), String.valueOf(e.getMessage()));
        }
    }

    BboltException damaged(byte[] bucket, ByteBuffer key, String what) {
        return new BboltException(path, "bucket " + text(bucket) + ", row " + shown(bucket, key) + ": " + what);
    }

    private static String text(byte[] name) {
        return new String(name, UTF_8);
    }

    /** Formats a row key for a message. Revisions and lease IDs use etcd's notation; names are escaped. */
    private static String shown(byte[] bucket, ByteBuffer key) {
        byte[] bytes = new byte[key.remaining()];
        key.get(key.position(), bytes);
        if (bucket == EtcdBuckets.KEY && bytes.length >= RevisionKey.SIZE) {
            return key.getLong(key.position()) + "_" + key.getLong(key.position() + Long.BYTES + 1);
        }
        return bucket == EtcdBuckets.KEY || bucket == EtcdBuckets.LEASE || bucket == EtcdBuckets.ALARM
                ? HexFormat.of().formatHex(bytes)
                : TextFormat.escapeBytes(bytes);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
