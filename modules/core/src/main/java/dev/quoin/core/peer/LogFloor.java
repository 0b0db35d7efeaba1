package dev.quoin.core.peer;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The last entry that a member has reported as durable and committed. The log in its data directory can never end
 * before that entry.
 *
 * @param directoryId the ID of that data directory
 */
record LogFloor(long directoryId, long index, long term) {
    static final LogFloor NONE = new LogFloor(0, 0, 0);
    static final int BYTES = 3 * Long.BYTES;

    /** A report is shorter than a message header, so releases without log floors drop it. */
    private static final int REPORT_BYTES = 15;

    private static final byte REPORT = 2;
    private static final long MAX_INDEX = (1L << 48) - 1;
    private static final long MAX_TERM = (1L << 32) - 1;

    /** Returns true if a log of this floor's data directory has lost the entry. */
    boolean refuses(long logDirectoryId, long lastIndex, long lastTerm) {
        return logDirectoryId == directoryId && isAbove(lastIndex, lastTerm);
    }

    /** Returns true if a log with this end cannot hold the entry. */
    boolean isAbove(long lastIndex, long lastTerm) {
        return lastIndex < index || lastTerm < term;
    }

    /** Returns the higher of two floors, or the new one if it belongs to another data directory. */
    LogFloor raisedTo(LogFloor reported) {
        return reported.directoryId == directoryId && reported.index <= index ? this : reported;
    }

    ByteBuffer writeTo(ByteBuffer target) {
        return target.putLong(directoryId).putLong(index).putLong(term);
    }

    static LogFloor read(ByteBuffer source) {
        return new LogFloor(source.getLong(), source.getLong(), source.getLong());
    }

    /** Encodes a report. A number that does not fit is lowered, which refuses no member wrongly. */
    byte[] report() {
        long shortIndex = Math.min(index, MAX_INDEX);
        return ByteBuffer.allocate(REPORT_BYTES)
                .put(REPORT)
                .putInt((int) directoryId)
                .putShort((short) (shortIndex >>> Integer.SIZE))
                .putInt((int) shortIndex)
                .putInt((int) Math.min(term, MAX_TERM))
                .array();
    }

    static boolean isReport(byte[] message) {
        return message.length == REPORT_BYTES && message[0] == REPORT;
    }

    /** Decodes a report, or returns null if it comes from another data directory than the given one. */
    static @Nullable LogFloor ofReport(byte[] report, long directoryId) {
        ByteBuffer fields = ByteBuffer.wrap(report, 1, REPORT_BYTES - 1);
        if (directoryId == 0 || fields.getInt() != (int) directoryId) {
            return null;
        }
        long index = Short.toUnsignedLong(fields.getShort()) << Integer.SIZE | Integer.toUnsignedLong(fields.getInt());
        return new LogFloor(directoryId, index, Integer.toUnsignedLong(fields.getInt()));
    }
}
