package dev.quoin.consensus.sharedlog.record;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The end of a member's state, which a snapshot must contain. It is the body of a {@link RecordKind#WANTED} record.
 *
 * @param applied the index of the last applied entry
 * @param sum the checksum of that entry's record, or 0 if unknown
 * @param name the name of that record, or of a later one after a crash in the middle of a batch. It is
 *     {@link RecordName#NONE} if the entry was imported, or was applied by an earlier release
 * @param namedIndex the index of the named record, or 0
 */
public record StateEnd(long applied, int sum, RecordName name, long namedIndex) {
    private static final int BYTES = 3 * Long.BYTES + Integer.BYTES + RecordName.BYTES;

    /** Returns the body of a record, which the sequence number makes unique. */
    public byte[] encode(long sequence) {
        byte[] body = new byte[BYTES];
        name.put(ByteBuffer.wrap(body).putLong(applied).putLong(sequence).putInt(sum))
                .putLong(namedIndex);
        return body;
    }

    /** Reads the body of a record. Missing fields are 0. */
    public static StateEnd decode(byte[] body) {
        ByteBuffer in = ByteBuffer.wrap(Arrays.copyOf(body, BYTES)).position(2 * Long.BYTES);
        return new StateEnd(in.getLong(0), in.getInt(), RecordName.get(in), in.getLong());
    }
}
