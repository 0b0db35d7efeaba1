package dev.quoin.consensus.sharedlog.order;

import dev.quoin.api.log.LogBatch;
import java.util.Arrays;
import java.util.function.LongToIntFunction;
import java.util.zip.CRC32C;

/**
 * Keeps the checksums of the most recently read records, to detect that the shared log has changed. The log may lose
 * its last records in a failover and then accept new appends. Positions that were already read then hold different
 * records. Members would diverge if they kept applying such a log. Thread-safe.
 */
public final class History {
    private static final int SIZE = 1 << 15;

    /** The number of checksums that are taken from a state. */
    private static final int RESUMED = 1 << 12;

    private final int[] sums = new int[SIZE];
    private long last;

    /** The checkpoint's position. A state of an earlier release has no other checksum, so this one never expires. */
    private long pinned;

    private int pinnedSum;

    /** Records the checksums of a batch. */
    public synchronized void add(LogBatch batch) {
        long at = batch.first();

        for (byte[] record : batch.records()) {
            sums[slot(at)] = sum(record);
            last = at++;
        }
    }

    /** Replaces the checksums with those of a state that covers the log up to a position. */
    synchronized void resume(long position, long checkpoint, LongToIntFunction sumAt) {
        pinned = checkpoint;
        pinnedSum = sumAt.applyAsInt(checkpoint);
        last = position;
        Arrays.fill(sums, 0);
        for (long at = position; at > position - RESUMED; at--) {
            sums[slot(at)] = at > 0 ? sumAt.applyAsInt(at) : 0;
        }
    }

    private static int slot(long position) {
        return (int) (position & SIZE - 1);
    }

    /** Returns the checksum of a record, which is positive. */
    public static int sum(byte[] record) {
        CRC32C crc = new CRC32C();
        crc.update(record, 0, record.length);
        // 0 is reserved for an unknown checksum.
        return Math.max(1, (int) crc.getValue() & Integer.MAX_VALUE);
    }

    /** Returns the checksum of a position, or 0 when it is not known. */
    public synchronized int at(long position) {
        if (position == pinned) {
            return pinnedSum;
        }
        return position > last || position <= last - SIZE ? 0 : sums[slot(position)];
    }

    /** Returns the given position, or the checkpoint's if only that one has a checksum. */
    public synchronized long comparable(long position) {
        return at(position) == 0 && pinnedSum != 0 ? pinned : position;
    }

    /** Returns true if another record than the one with this checksum was read at a position. */
    public boolean contradicts(long position, int sum) {
        return differ(at(position), sum);
    }

    /** Returns true if two checksums are known and different. */
    public static boolean differ(int one, int other) {
        return one != 0 && other != 0 && one != other;
    }

    /** Returns true if a batch starts with the record that has the given position and checksum. */
    public static boolean startsWith(LogBatch batch, long position, int sum) {
        return batch.first() == position
                && !batch.records().isEmpty()
                && sum(batch.records().getFirst()) == sum;
    }
}
