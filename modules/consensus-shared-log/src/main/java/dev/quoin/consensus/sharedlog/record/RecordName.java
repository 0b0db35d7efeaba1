package dev.quoin.consensus.sharedlog.record;

import java.nio.ByteBuffer;
import java.util.Comparator;

/**
 * Identifies a command, claim or membership change among the records of all logs. Consecutive records of one process
 * and kind are adjacent in the natural order.
 *
 * @param kind the code of the record's kind
 * @param number the writer's sequence number
 */
public record RecordName(Writer writer, byte kind, long number) implements Comparable<RecordName> {
    /** The name of no record. */
    public static final RecordName NONE = new RecordName(Writer.NONE, (byte) 0, 0);

    /** The size of an encoded name. */
    public static final int BYTES = 2 * Long.BYTES + Integer.BYTES + 1;

    private static final Comparator<RecordName> ORDER = Comparator.<RecordName>comparingInt(
                    name -> name.writer.incarnation())
            .thenComparingLong(name -> name.writer.member())
            .thenComparingInt(RecordName::kind)
            .thenComparingLong(RecordName::number);

    /** Returns the name of a record. */
    public static RecordName of(LogRecord record) {
        return new RecordName(record.writer(), record.kind().code(), record.number());
    }

    /** Reads a name. */
    public static RecordName get(ByteBuffer in) {
        return new RecordName(new Writer(in.getLong(), in.getInt()), in.get(), in.getLong());
    }

    /** Writes this name, and returns the buffer. */
    public ByteBuffer put(ByteBuffer out) {
        return out.putLong(writer.member())
                .putInt(writer.incarnation())
                .put(kind)
                .putLong(number);
    }

    /** Returns true if the names differ at most in their numbers. */
    public boolean isInSequenceOf(RecordName other) {
        return kind == other.kind && writer.equals(other.writer);
    }

    @Override
    public int compareTo(RecordName other) {
        return ORDER.compare(this, other);
    }
}
