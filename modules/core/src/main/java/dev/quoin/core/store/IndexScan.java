package dev.quoin.core.store;

import dev.quoin.api.storage.Cursor;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.BooleanSupplier;

/** Scans the {@link VersionIndex} in ascending order. It compares the row keys as they are, without decoding them. */
final class IndexScan implements KeyScan {
    /** The rows are small, so a seek costs as much as many steps. */
    private static final int STEPS_BEFORE_SEEK = 12;

    private final StoreView owner;
    private final Cursor rows;
    private final long revision;
    private final BooleanSupplier mayStep;
    private byte[] row = new byte[256];

    /** The row of the last version that was visible. The other rows of its key follow, and are skipped. */
    private byte[] visible = new byte[256];

    private int visibleKeyBytes;
    private ByteBuffer record = ByteBuffer.allocate(0);
    private boolean begun;
    private boolean closed;

    IndexScan(StoreView owner, Cursor rows, long revision, BooleanSupplier mayStep) {
        this.mayStep = mayStep;
        this.owner = owner;
        this.rows = rows;
        this.revision = revision;
    }

    @Override
    public boolean next() {
        boolean on = begun ? rows.next() : rows.first();
        begun = true;
        for (int steps = 1; on && mayStep.getAsBoolean(); steps++) {
            ByteBuffer key = rows.key();
            int keyBytes = key.remaining() - Long.BYTES;
            row = row.length < keyBytes ? new byte[keyBytes] : row;
            key.get(key.position(), row, 0, keyBytes);
            boolean isSuperseded = Arrays.equals(row, 0, keyBytes, visible, 0, visibleKeyBytes);
            if (!isSuperseded && HistoryKey.revision(key) <= revision) {
                byte[] free = visible;
                visible = row;
                row = free;
                visibleKeyBytes = keyBytes;
                record = rows.value();
                if (record.hasRemaining()) {
                    return true;
                }
                steps = 1;
            }
            on = steps % STEPS_BEFORE_SEEK != 0
                    ? rows.next()
                    : rows.seek(HistoryKey.of(HistoryKey.userKey(key), isSuperseded ? 0 : revision));
        }
        return false;
    }

    @Override
    public ByteBuffer record() {
        return record;
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            rows.close();
            owner.scanClosed();
        }
    }
}
