package dev.quoin.backup;

import dev.quoin.core.etcdformat.Backup;
import java.nio.ByteBuffer;

/**
 * Iterates over command records. A record consists of the command's length, its index, the revision after it, the time
 * when it was applied, and the command. The in-memory buffer and the segments use the same layout.
 */
public final class CommandCursor {
    /** The size of a record without its command. */
    public static final int HEADER_BYTES = Integer.BYTES + 3 * Long.BYTES;

    private static final int INDEX = Integer.BYTES;
    private static final int REVISION = INDEX + Long.BYTES;
    private static final int TIME = REVISION + Long.BYTES;

    private final ByteBuffer records;
    private int start;
    private int end;

    /** Creates a cursor before the first of the buffer's remaining records. */
    public CommandCursor(ByteBuffer records) {
        this.records = records.slice();
    }

    /** Writes a record's header at the start of a buffer. */
    public static void header(ByteBuffer header, int length, long index, long revision, long time) {
        header.putInt(0, length)
                .putLong(INDEX, index)
                .putLong(REVISION, revision)
                .putLong(TIME, time);
    }

    /** Moves to the next record. Returns false, and does not move, if no complete record follows. */
    public boolean next() {
        int available = records.limit() - end - HEADER_BYTES;
        if (available < 0 || Integer.compareUnsigned(records.getInt(end), available) > 0) {
            return false;
        }
        start = end;
        end += HEADER_BYTES + records.getInt(start);
        return true;
    }

    /** Returns the offset after the current record, or 0 before the first. */
    public int end() {
        return end;
    }

    /** Returns the point directly after the current command. */
    public Point point() {
        return new Point(
                records.getLong(start + INDEX), records.getLong(start + REVISION), records.getLong(start + TIME));
    }

    /** Raises the time of the current record to a minimum, and returns the result. */
    public long raiseTime(long minimum) {
        long time = Math.max(minimum, records.getLong(start + TIME));
        records.putLong(start + TIME, time);
        return time;
    }

    /** Returns a copy of the current command. */
    public byte[] command() {
        byte[] command = new byte[end - start - HEADER_BYTES];
        records.get(start + HEADER_BYTES, command);
        return command;
    }

    /** Returns the first 8 bytes of the current command's SHA-256. */
    public long digest() {
        return ByteBuffer.wrap(Backup.sha256().digest(command())).getLong();
    }
}
