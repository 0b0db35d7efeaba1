package dev.quoin.tests.torture.origin;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import dev.quoin.etcd.files.bbolt.BboltFile;
import dev.quoin.etcd.files.bbolt.Bucket;
import dev.quoin.etcd.files.bbolt.BucketCursor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/**
 * The replicated state of a member, read from the database that {@code quoinutl export} writes. All buckets and rows
 * count unless they are named here, so a new row is compared by default.
 *
 * @param revision the revision of the newest version of a key
 * @param rows the printable value of each row, by bucket and key
 */
record ExportedState(long revision, SortedMap<String, String> rows) {
    /**
     * Reads a database.
     *
     * @param lastRevision the revision after which versions of keys are ignored
     */
    static ExportedState read(Path database, long lastRevision) throws IOException {
        SortedMap<String, String> rows = new TreeMap<>();
        try (BboltFile file = BboltFile.open(database)) {
            BucketCursor buckets = file.root().rows();
            while (buckets.next()) {
                String name = text(buckets.key());
                if (!name.equals("key")) {
                    addRows(name, buckets.bucket().rows(), rows);
                }
            }
            byte[] compaction = bucket(file, "meta").get(bytes("scheduledCompactRev"));
            long compacted =
                    compaction == null ? 0 : ByteBuffer.wrap(compaction).getLong();
            return new ExportedState(addVersions(bucket(file, "key").rows(), compacted, lastRevision, rows), rows);
        }
    }

    private static void addRows(String bucket, BucketCursor cursor, SortedMap<String, String> rows) throws IOException {
        while (cursor.next()) {
            String name = bucket + "/" + text(cursor.key());
            switch (name) {
                // Each member applies entries and removes compacted versions at its own pace.
                case "meta/consistent_index", "meta/term", "meta/finishedCompactRev" -> {}
                case "meta/quoinLives" -> {
                    ByteBuffer pairs = ByteString.copyFrom(cursor.value()).asReadOnlyByteBuffer();
                    while (pairs.hasRemaining()) {
                        String member = Long.toHexString(pairs.getLong());
                        rows.put("data directory ID of " + member, Long.toHexString(pairs.getLong()));
                    }
                }
                default -> rows.put(name, text(cursor.value()));
            }
        }
    }

    /** Adds one row with the hash of the versions in a range of revisions, and returns the newest revision. */
    private static long addVersions(BucketCursor cursor, long after, long last, SortedMap<String, String> rows)
            throws IOException {
        CRC32C hash = new CRC32C();
        long revision = 0;
        while (cursor.next()) {
            byte[] key = ByteString.copyFrom(cursor.key()).toByteArray();
            revision = ByteBuffer.wrap(key).getLong();
            if (revision > after && revision <= last) {
                hash.update(key);
                hash.update(cursor.value());
            }
        }
        rows.put("hash of the versions of keys", Long.toHexString(hash.getValue()));
        return revision;
    }

    private static Bucket bucket(BboltFile file, String name) throws IOException {
        return Objects.requireNonNull(file.root().bucket(bytes(name)), name);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(ByteBuffer bytes) {
        return TextFormat.escapeBytes(ByteString.copyFrom(bytes.duplicate()));
    }
}
