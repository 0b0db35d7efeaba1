package dev.quoin.core.store;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.quoin.api.storage.Cursor;
import dev.quoin.core.response.RequestException;
import dev.quoin.core.sort.CombinedCrc;
import dev.quoin.core.sort.SequentialIndex;
import java.nio.ByteBuffer;
import java.util.function.BooleanSupplier;
import java.util.zip.CRC32C;

/**
 * Computes the hash of the keys and their history up to a revision, with the same result as etcd.
 *
 * <p>The hash is a CRC-32C. Its input starts with etcd's bucket name. The stored versions follow in revision order,
 * each preceded by its revision. A version at or below the compacted revision is included only if it is still visible
 * at the requested revision. The hash is thus the same whether or not compaction has removed the other versions yet.
 *
 * <p>The revision log provides the order. In a large store, a scan first computes the CRC of each version, and these
 * are sorted by revision. Any version without such a CRC is looked up. Used by one thread.
 */
public final class KeyHash {
    private static final byte[] BUCKET = "key".getBytes(US_ASCII);
    private static final byte SEPARATOR = '_';
    private static final byte DELETION_MARK = 't';
    private static final int CHANGES_PER_STOP_CHECK = 256;
    private static final int REVISION_SIZE = 2 * Long.BYTES + 1;
    private static final KeyRange EVERYTHING = new KeyRange(Keys.EMPTY, null, false);

    private final StoreView view;
    private final long revision;
    private final long compacted;
    private final BooleanSupplier stop;
    private final boolean hidesOrphans;
    private final boolean hasNoLiveKeys;
    private final CombinedCrc crc = new CombinedCrc();
    private final KvRecord fields = new KvRecord();
    private long steps;
    /**
     * The revision of the {@link RevisionBump}. The value is {@code NONE} if the store has no bump, or if the bump has
     * already been hashed.
     */
    private long bump;

    private KeyHash(StoreView view, long revision, BooleanSupplier stop) {
        this.stop = stop;
        this.view = view;
        this.revision = revision;
        this.compacted = view.compacted();
        this.bump = RevisionBump.read(view.backend());
        this.hidesOrphans = Orphans.areDue(view.backend(), compacted);
        // etcd counts a revision bump as a live key.
        this.hasNoLiveKeys = bump == RevisionBump.NONE && !findLiveKey();
    }

    /** Returns true if a key exists at the revision. etcd overlooks a key that this very revision deleted and put. */
    private boolean findLiveKey() {
        try (KeyScan scan = view.scan(EVERYTHING, revision)) {
            while (scan.next()) {
                long version = fields.read(scan.record()).modRevision();
                byte[] key = fields.key();
                LogRow row = version == revision ? LogRow.find(view.backend(), version, key) : null;
                if ((row == null || row.earlierDeletion() < 0) && !isHidden(key, version)) {
                    return true;
                }
            }
            return false;
        }
    }

    private boolean isHidden(byte[] key, long version) {
        return hidesOrphans && version <= compacted && !Orphans.isNeededAfter(view.backend(), key, version, compacted);
    }

    /**
     * A computed hash.
     *
     * @param hash the hash, an unsigned number
     * @param revision the last revision that it covers
     * @param compacted the compacted revision at that time, or -1 if there was none
     * @param isAmbiguous true if a healthy etcd member may return another hash for the same two revisions. That is so
     *     if no key is live in a compacted store. etcd then includes the versions that its compaction has not removed
     *     yet, and the hash that it saves at a compaction omits versions that its other hashes include
     */
    public record Result(int hash, long revision, long compacted, boolean isAmbiguous) {}

    /**
     * Computes a hash.
     *
     * @param requested the revision, or 0 for the current one
     * @throws RequestException if the revision is compacted or in the future
     */
    public static Result of(StoreView view, long requested) {
        return of(view, requested, () -> false);
    }

    /**
     * Computes a hash, and can be canceled.
     *
     * @param requested the revision, or 0 for the current one
     * @param stop polled periodically
     * @throws Interrupted if {@code stop} returns true
     */
    public static Result of(StoreView view, long requested, BooleanSupplier stop) {
        if (stop.getAsBoolean()) {
            throw new Interrupted();
        }
        if (requested < 0) {
            // As in etcd, a negative revision hashes no keys.
            CRC32C nothing = new CRC32C();
            nothing.update(BUCKET);
            return new Result((int) nothing.getValue(), requested, view.compacted(), false);
        }
        KeyHash hash = new KeyHash(view, view.checkRevision(requested), stop);
        try (SequentialIndex parts = new SequentialIndex(view.scratch())) {
            // Members compare hashes at explicit revisions, where earlier builds include the orphans of deleted keys.
            // The hash of the current revision matches a snapshot file, which omits them.
            hash.scan(parts, requested == 0);
            parts.rewind();
            hash.addAll(parts);
        }
        return new Result(hash.crc.value(), hash.revision, hash.compacted, hash.compacted > 0 && hash.hasNoLiveKeys);
    }

    /** Records the CRC and the length of each version, or an empty value if the hash omits the version. */
    private void scan(SequentialIndex parts, boolean skipsDeleted) {
        ByteBuffer part = ByteBuffer.allocate(2 * Integer.BYTES);
        try (VersionScan versions = new VersionScan(view, skipsDeleted)) {
            while (!parts.isFull() && versions.next()) {
                ByteBuffer record = versions.record();
                if (versions.revision() <= revision && record.hasRemaining()) {
                    part.clear();
                    if (versions.revision() > compacted || isVisible(versions)) {
                        part.putInt(crc.crcOf(record)).putInt(record.remaining());
                    }
                    parts.add(versions.revision(), versions.key(), part.flip());
                }
                pollStop();
            }
        }
    }

    private boolean isVisible(VersionScan version) {
        return version.supersededAt() > visibleAt()
                && (version.isOnHead() || !isHidden(version.key(), version.revision()));
    }

    private void pollStop() {
        if (++steps % CHANGES_PER_STOP_CHECK == 0 && stop.getAsBoolean()) {
            throw new Interrupted();
        }
    }

    /** Returns the revision at which a compacted version must be visible to be included. */
    private long visibleAt() {
        return hasNoLiveKeys ? compacted : revision;
    }

    private void addAll(SequentialIndex parts) {
        crc.append(ByteBuffer.wrap(BUCKET));
        try (Cursor rows = view.backend().sweep(Tables.LOG, null, LogRow.lowerBound(revision + 1));
                RevisionChanges changes = new RevisionChanges(view.tuning())) {
            boolean on = rows.first();
            while (on) {
                on = changes.load(rows);
                addBumpBefore(changes.revision());
                for (Change change = changes.next(view); change != null; change = changes.next(view)) {
                    add(change, parts);
                    pollStop();
                }
            }
        }
        addBumpBefore(revision + 1);
    }

    private void addBumpBefore(long next) {
        if (bump != RevisionBump.NONE && bump < next) {
            addKey(bump, 0, false);
            bump = RevisionBump.NONE;
        }
    }

    private boolean counts(Change change) {
        LogRow row = change.row();
        if (row.revision() > compacted) {
            return true;
        }
        return change.isStoredVersion()
                && row.revision() == modRevisionAt(row.key(), visibleAt())
                && !isHidden(row.key(), row.revision());
    }

    private long modRevisionAt(byte[] key, long atRevision) {
        ByteBuffer found = view.at(key, atRevision);
        return found == null ? 0 : fields.read(found).modRevision();
    }

    private byte[] version(Change change) {
        LogRow row = change.row();
        LogRow.DeletedPut deletedPut = change.deletedPut();
        if (deletedPut != null) {
            return deletedPut.record();
        }
        if (change.isDeletion()) {
            return KvRecord.encodeTombstone(row.key(), 0);
        }
        ByteBuffer found = view.madeAt(row.key(), row.revision());
        if (found == null) {
            throw new IllegalStateException(
                    "the revision log refers to revision " + row.revision() + " of a key that has no such version");
        }
        return Keys.copy(found);
    }

    private void add(Change change, SequentialIndex parts) {
        LogRow row = change.row();
        ByteBuffer part = change.isStoredVersion() ? parts.find(row.revision(), row.key()) : null;
        if (part == null && counts(change)) {
            addKey(row.revision(), change.sub(), change.isDeletion());
            crc.append(ByteBuffer.wrap(version(change)));
        } else if (part != null && part.hasRemaining()) {
            addKey(row.revision(), change.sub(), false);
            crc.append(part.getInt(0), part.getInt(Integer.BYTES));
        }
    }

    private void addKey(long main, long sub, boolean isDeletion) {
        ByteBuffer key = ByteBuffer.allocate(REVISION_SIZE + 1)
                .putLong(main)
                .put(SEPARATOR)
                .putLong(sub);
        if (isDeletion) {
            key.put(DELETION_MARK);
        }
        crc.append(key.flip());
    }

    /** Thrown if the computation is canceled. */
    public static final class Interrupted extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Interrupted() {
            super("stopped");
        }
    }
}
