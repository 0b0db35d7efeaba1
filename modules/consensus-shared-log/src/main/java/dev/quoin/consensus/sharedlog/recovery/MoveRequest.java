package dev.quoin.consensus.sharedlog.recovery;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Tells a member to leave its old log for the configured one.
 *
 * @param member the ID of the receiver
 * @param applied the receiver's applied index, on which the decision was based
 * @param position the position of a record that identifies the new log, or 0 if the receiver must start an empty log
 * @param sum the checksum of that record
 */
public record MoveRequest(long member, long applied, long position, int sum) {
    /** The name of the peer RPC, whose response is empty. */
    public static final String RPC = "log-move";

    /**
     * The name of the peer RPC that keeps a member from returning to its old log. Its request and response are empty.
     */
    public static final String UNBIND_RPC = "log-unbind";

    private static final int BYTES = 3 * Long.BYTES + Integer.BYTES;

    byte[] encode() {
        return ByteBuffer.allocate(BYTES)
                .putLong(member)
                .putLong(applied)
                .putLong(position)
                .putInt(sum)
                .array();
    }

    /** Returns null if the request is malformed. */
    public static @Nullable MoveRequest decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        return bytes.length == BYTES ? new MoveRequest(in.getLong(), in.getLong(), in.getLong(), in.getInt()) : null;
    }
}
