package dev.quoin.benchmarks.sample;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.benchmarks.server.SnapshotFile;
import dev.quoin.etcd.files.bbolt.BboltFile;
import dev.quoin.etcd.files.bbolt.Bucket;
import dev.quoin.etcd.files.bbolt.BucketCursor;
import dev.quoin.protocol.mvcc.KeyValue;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;

/** Samples a snapshot from its {@code key} bucket, which has a row for each version, in revision order. */
public final class SnapshotSampler {
    private static final int MAX_KEY_BYTES = 8 << 20;

    /** A history with fewer puts says too little about the mix of writes. */
    private static final int MIN_HISTORY = 100;

    /** The size of a row's key: the revision, a separator and the subrevision. A tombstone has one more byte. */
    private static final int REVISION_BYTES = 17;

    private final BoundedSample<ByteString> keys = new BoundedSample<>(MAX_KEY_BYTES, ByteString::size);
    private final WriteSampler writes;
    private final Path file;

    private SnapshotSampler(Path file, long seed) {
        this.file = file;
        writes = new WriteSampler(seed);
    }

    /** Verifies and samples a snapshot of etcd or Quoin. */
    public static DataSample read(Path file, long seed) throws IOException {
        new SnapshotFile(file).verify();
        try (BboltFile database = BboltFile.open(file, SnapshotFile.CHECKSUM_BYTES)) {
            return new SnapshotSampler(file, seed).sample(database.root());
        } catch (InvalidProtocolBufferException e) {
            throw new IOException(file + " is damaged: a stored key cannot be decoded", e);
        }
    }

    private DataSample sample(Bucket root) throws IOException {
        Bucket versions = bucket(root, "key");
        // Unlike finishedCompactRev, this also covers a compaction that was still running.
        byte[] compaction = bucket(root, "meta").get("scheduledCompactRev".getBytes(StandardCharsets.US_ASCII));
        long compacted = compaction == null ? 0 : revision(ByteBuffer.wrap(compaction));
        boolean hasHistory = hasHistory(versions, compacted);
        long revision = 0;
        long lastDeletion = compacted;
        for (BucketCursor rows = versions.rows(); rows.next(); ) {
            revision = revision(rows.key());
            KeyValue version = sampleKey(rows);
            if (isTombstone(rows)) {
                // A range deletion or a lease's expiry is one write, however many keys it removes.
                if (hasHistory && revision > lastDeletion) {
                    lastDeletion = revision;
                    writes.addDeletion();
                }
            } else if (!hasHistory || revision > compacted) {
                KeyWrite.Kind kind =
                        hasHistory && version.getVersion() == 1 ? KeyWrite.Kind.CREATE : KeyWrite.Kind.UPDATE;
                writes.addPut(new KeyWrite(kind, version.getKey(), version.getValue(), version.getLease() != 0));
            }
        }
        // A mass deletion can remove every sampled key, while keys that did not fit into the sample remain.
        while (keys.items().isEmpty()) {
            if (!keys.moveToNextRanks()) {
                throw new IOException(file + " has too few current keys to make a load from");
            }
            for (BucketCursor rows = versions.rows(); rows.next(); ) {
                sampleKey(rows);
            }
        }
        String origin = writes.origin(
                hasHistory
                        ? "writes in the snapshot's history"
                        : "stored values, assumed to be updated equally often because the history is too short");
        return new DataSample(file, Files.size(file), revision, keys.items(), writes.writes(), origin);
    }

    /** Applies the current row to the sample of keys, and returns that row. */
    private KeyValue sampleKey(BucketCursor rows) throws IOException {
        KeyValue version = KeyValue.parseFrom(rows.value());
        if (isTombstone(rows)) {
            keys.remove(rank(version.getKey()));
        } else {
            keys.offer(rank(version.getKey()), version.getKey());
        }
        return version;
    }

    private static boolean isTombstone(BucketCursor rows) throws IOException {
        return rows.key().remaining() > REVISION_BYTES;
    }

    private static boolean hasHistory(Bucket versions, long compacted) throws IOException {
        BucketCursor rows = versions.rows();
        boolean found =
                rows.seek(ByteBuffer.allocate(Long.BYTES).putLong(compacted + 1).array());
        int puts = 0;
        for (; found && puts < MIN_HISTORY; found = rows.next()) {
            puts += isTombstone(rows) ? 0 : 1;
        }
        return puts == MIN_HISTORY;
    }

    private Bucket bucket(Bucket root, String name) throws IOException {
        Bucket bucket = root.bucket(name.getBytes(StandardCharsets.US_ASCII));
        if (bucket == null) {
            throw new IOException(file + " is not a snapshot: it has no bucket \"" + name + "\"");
        }
        return bucket;
    }

    private long revision(ByteBuffer bytes) throws IOException {
        if (bytes.remaining() < REVISION_BYTES) {
            throw new IOException(file + " is damaged: a revision has only " + bytes.remaining() + " bytes");
        }
        return bytes.slice().getLong();
    }

    /** Hashes a key, so that all of its versions have the same rank, and a tombstone can remove it. */
    private static long rank(ByteString key) {
        long hash = key.size();
        for (int i = 0; i < key.size(); i++) {
            hash = (hash ^ key.byteAt(i)) * 0x100000001b3L;
        }
        return new SplittableRandom(hash).nextLong();
    }
}
