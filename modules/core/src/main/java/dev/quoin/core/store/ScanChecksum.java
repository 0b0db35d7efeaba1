package dev.quoin.core.store;

import dev.quoin.api.storage.Cursor;
import java.nio.ByteBuffer;
import java.util.function.BooleanSupplier;
import java.util.zip.CRC32C;

/**
 * Computes a checksum of all versions up to a revision, with one sequential scan of each table. The checksum is a sum,
 * so unlike {@link KeyHash} it needs no lookups to bring the versions into revision order. Only Quoin members can
 * compare it.
 *
 * <p>The result is the same on every backend, however far the store has advanced beyond the revision. Used by one
 * thread.
 */
public final class ScanChecksum {
    private static final int ROWS_PER_STOP_CHECK = 256;

    private final StoreView view;
    private final long revision;
    private final BooleanSupplier stop;
    private final CRC32C crc = new CRC32C();
    private final KvRecord fields = new KvRecord();
    private long sum;

    private ScanChecksum(StoreView view, long revision, BooleanSupplier stop) {
        this.view = view;
        this.revision = revision;
        this.stop = stop;
    }

    /**
     * Computes the checksum at a revision that is neither compacted nor in the future. The last compaction must have
     * removed all of its versions.
     *
     * @param stop polled periodically
     * @throws KeyHash.Interrupted if {@code stop} returns true
     */
    public static int of(StoreView view, long revision, BooleanSupplier stop) {
        ScanChecksum checksum = new ScanChecksum(view, revision, stop);
        checksum.scan(view.backend().sweep(Tables.HEAD, null, null), checksum::addHead);
        checksum.scan(view.history().sweep(null, null), checksum::addHistory);
        checksum.scan(view.backend().sweep(Tables.LOG, null, null), checksum::addLog);
        return Long.hashCode(checksum.sum);
    }

    private interface Visitor {
        void visit(Cursor row);
    }

    private void scan(Cursor rows, Visitor visitor) {
        try (rows) {
            long seen = 0;
            for (boolean on = rows.first(); on; on = rows.next()) {
                if (seen++ % ROWS_PER_STOP_CHECK == 0 && stop.getAsBoolean()) {
                    throw new KeyHash.Interrupted();
                }
                visitor.visit(rows);
            }
        }
    }

    private void addHead(Cursor row) {
        ByteBuffer record = row.value();
        if (fields.read(record).modRevision() <= revision) {
            addRecord(record);
        }
    }

    private void addHistory(Cursor row) {
        if (HistoryKey.revision(row.key()) <= revision && row.value().hasRemaining()) {
            addRecord(row.value());
        }
    }

    /** Adds the fields that are the same whether the member applied the change or imported it. */
    private void addLog(Cursor cursor) {
        LogRow row = LogRow.read(cursor.key(), cursor.value());
        // Some versions of etcd remove the deletions at the compacted revision.
        if (row.revision() <= revision && (row.revision() > view.compacted() || !row.deletion())) {
            sum += term(2L * row.sub() + (row.deletion() ? 1 : 0), cursor.key());
            if (row.earlierDeletion() >= 0 && row.revision() > view.compacted()) {
                sum += term(2L * row.earlierDeletion() + 1, cursor.key());
            }
            LogRow.DeletedPut deletedPut = row.deletedPut();
            if (deletedPut != null) {
                addRecord(ByteBuffer.wrap(deletedPut.record()));
            }
        }
    }

    private void addRecord(ByteBuffer record) {
        sum += term(-record.remaining(), record);
    }

    private long term(long number, ByteBuffer bytes) {
        int position = bytes.position();
        crc.reset();
        crc.update(bytes);
        bytes.position(position);
        return mix(mix(number) + crc.getValue());
    }

    /** Spreads the bits of a number, so that differences in several rows do not cancel out. */
    private static long mix(long number) {
        long mixed = (number ^ (number >>> 30)) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
        return mixed ^ (mixed >>> 31);
    }
}
