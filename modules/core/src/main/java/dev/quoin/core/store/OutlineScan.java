package dev.quoin.core.store;

import java.nio.ByteBuffer;

/**
 * Scans a range for a reader that needs no values. It begins with whole records, and moves to the {@link VersionIndex}
 * once their values turn out to be large. The index is slower for small values, because it has a row for each version.
 * It also has rows for deleted keys, so the scan returns to whole records if it meets many of those.
 */
final class OutlineScan implements KeyScan {
    /** The record size that costs as much to read as a key in the index. */
    private static final int CHEAP_BYTES = 512;

    /** The number of bytes that cost as much to read as opening the index. */
    private static final int SWITCH_BYTES = 32 << 10;

    /** The steps that a key with many versions takes in the index. */
    private static final int STEPS_PER_KEY = 24;

    private final StoreView view;
    private final KeyRange range;
    private final long revision;
    private final boolean descending;
    private final boolean once;
    private KeyScan scan;
    private ByteBuffer record = ByteBuffer.allocate(0);
    private long wastedBytes;
    private boolean isInIndex;

    /** Doubles after each return from the index, so that the moves cost less than the reading between them. */
    private long switchBytes;

    /** The index may take as many steps as it has saved. It has ended early if this is negative. */
    private long steps;

    private long stepsPerRecord;

    /** The key at which the scan moved to the index. */
    private byte[] switchKey = Keys.EMPTY;

    /** A copy of the last outline since that move, or no bytes. */
    private ByteBuffer lastOutline = ByteBuffer.allocate(0);

    OutlineScan(StoreView view, KeyRange range, long revision, boolean descending, boolean once) {
        this.view = view;
        this.range = range;
        this.revision = revision;
        this.descending = descending;
        this.once = once;
        this.switchBytes = view.tuning().chunkBytes(SWITCH_BYTES);
        this.scan = view.scan(range, revision, descending, once);
    }

    @Override
    public boolean next() {
        if (!isInIndex && wastedBytes > switchBytes) {
            enterIndex();
        }
        while (!scan.next()) {
            if (!isInIndex || steps >= 0) {
                return false;
            }
            leaveIndex();
        }
        record = scan.record();
        int bytes = record.remaining();
        if (isInIndex) {
            steps += stepsPerRecord;
            lastOutline = lastOutline.capacity() < bytes ? ByteBuffer.allocate(2 * bytes) : lastOutline;
            lastOutline.limit(bytes).put(0, record, record.position(), bytes);
        } else {
            wastedBytes = Math.max(0, wastedBytes + bytes - CHEAP_BYTES);
            stepsPerRecord = Math.max(STEPS_PER_KEY, bytes / CHEAP_BYTES);
        }
        return true;
    }

    private void enterIndex() {
        switchKey = KvRecord.keyOf(scan.record());
        lastOutline.limit(0);
        steps = wastedBytes / CHEAP_BYTES;
        // A descending step passes a whole key, which has at least two rows if it was deleted.
        int cost = descending ? 2 : 1;
        replace(view.scanIndex(range.beyond(switchKey, descending), revision, descending, () -> {
            steps -= cost;
            return steps >= 0;
        }));
    }

    private void leaveIndex() {
        byte[] last = lastOutline.hasRemaining() ? KvRecord.keyOf(lastOutline) : switchKey;
        switchBytes = 2 * wastedBytes;
        wastedBytes = 0;
        replace(view.scan(range.beyond(last, descending), revision, descending, once));
    }

    private void replace(KeyScan next) {
        KeyScan previous = scan;
        scan = next;
        isInIndex = !isInIndex;
        previous.close();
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
