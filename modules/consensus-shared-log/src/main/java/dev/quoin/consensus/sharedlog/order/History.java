package dev.quoin.consensus.sharedlog.order;

import dev.quoin.api.log.LogBatch;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * Keeps the checksums of the most recently read records, to detect that the shared log has changed. The log may lose
 * its last records in a failover and then accept new appends. Positions that were already read then hold different
 * records. Members would diverge if they kept applying such a log.
 */
public final class History {
    private static final int SIZE = 1 << 12;

    private final int[] sums = new int[SIZE];
    private long last;

    /** Records the checksums of a batch. */
    public void add(LogBatch batch) {
        long at = batch.first();
        if (at != last + 1) {
            // The batch does not start right after the last known position, because a snapshot has replaced the records
            // in between.
            Arrays.fill(sums, 0);
        }
        for (byte[] record : batch.records()) {
            sums[slot(at)] = sum(record);
            last = at++;
        }
    }

    /** Restores the checksum of the last record that was read before a restart. */
    public void resume(long position, int sum) {
        last = position;
        sums[slot(position)] = sum;
    }

    private static int slot(long position) {
        return (int) (position & SIZE - 1);
    }

    private static int sum(byte[] record) {
        CRC32C crc = new CRC32C();
        crc.update(record, 0, record.length);
        // 0 is reserved for an unknown checksum.
        return Math.max(1, (int) crc.getValue() & Integer.MAX_VALUE);
    }

    /** Returns the checksum of a position, or 0 when it is not known. */
    public int at(long position) {
        return position > last || position <= last - SIZE ? 0 : sums[slot(position)];
    }

    /**
     * Compares another member's checksum for a position with the local one.
     *
     * @throws ClusterException {@code CORRUPT} if they differ
     */
    public void require(long position, int sum) {
        int own = at(position);
        if (own != 0 && sum != 0 && own != sum) {
            throw new ClusterException(
                    Reason.CORRUPT,
                    "the shared log holds a different record at position " + position
                            + " than before: it has lost records and was then appended to");
        }
    }

    /** Checks that a record that is read for the second time has the same checksum as before. */
    public void require(long position, byte[] record) {
        require(position, sum(record));
    }
}
