package dev.quoin.core.store;

import java.nio.ByteBuffer;
import java.util.function.Function;

/**
 * Scans a range for a reader that needs no values. It begins with whole records, and moves to the {@link VersionIndex}
 * once their values turn out to be large. The index is slower for small values, because it has a row for each version.
 */
final class OutlineScan implements KeyScan {
    /** The record size that costs as much to read as a key in the index. */
    private static final int CHEAP_BYTES = 512;

    /** The number of bytes that cost as much to read as opening the index. */
    private static final int SWITCH_BYTES = 32 << 10;

    private final Function<byte[], KeyScan> indexBeyond;
    private KeyScan scan;
    private ByteBuffer record = ByteBuffer.allocate(0);
    private long wastedBytes;
    private boolean isInIndex;

    OutlineScan(KeyScan records, Function<byte[], KeyScan> indexBeyond) {
        this.scan = records;
        this.indexBeyond = indexBeyond;
    }

    @Override
    public boolean next() {
        if (!isInIndex && wastedBytes > SWITCH_BYTES) {
            KeyScan records = scan;
            scan = indexBeyond.apply(KvRecord.keyOf(records.record()));
            records.close();
            isInIndex = true;
        }
        if (!scan.next()) {
            return false;
        }
        record = scan.record();
        wastedBytes = Math.max(0, wastedBytes + record.remaining() - CHEAP_BYTES);
        return true;
    }

    @Override
    public ByteBuffer record() {
        return record;
    }

    @Override
    public void close() {
        scan.close();
    }
}
