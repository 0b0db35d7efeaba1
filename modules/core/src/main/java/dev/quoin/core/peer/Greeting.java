package dev.quoin.core.peer;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The description of a process that both ends send in the handshake of a message stream.
 *
 * @param dials true if the sender has dialed a URL of the receiver for this stream
 * @param isLearner true if the sender has no vote
 * @param hasRecentReport true if a process of the receiver's member has reported its floor a moment ago
 * @param processId a random number, which tells two processes with one data directory ID apart
 * @param receiversFloor the floor that the sender has on record for the receiver
 */
record Greeting(
        boolean dials,
        boolean isLearner,
        boolean hasRecentReport,
        long directoryId,
        long processId,
        long lastIndex,
        long lastTerm,
        LogFloor receiversFloor) {
    private static final byte VERSION = 1;
    private static final int DIALS = 1;
    private static final int LEARNER = 2;
    private static final int RECENT_REPORT = 4;
    private static final int BYTES = 2 + 4 * Long.BYTES + LogFloor.BYTES;

    byte[] encode() {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES)
                .put(VERSION)
                .put((byte) ((dials ? DIALS : 0) | (isLearner ? LEARNER : 0) | (hasRecentReport ? RECENT_REPORT : 0)))
                .putLong(directoryId)
                .putLong(processId)
                .putLong(lastIndex)
                .putLong(lastTerm);
        return receiversFloor.writeTo(bytes).array();
    }

    /** Returns null if the sender has sent no greeting of this version. A later release may append fields. */
    static @Nullable Greeting decode(byte[] bytes) {
        if (bytes.length < BYTES || bytes[0] != VERSION) {
            return null;
        }
        ByteBuffer fields = ByteBuffer.wrap(bytes, 1, BYTES - 1);
        byte flags = fields.get();
        return new Greeting(
                (flags & DIALS) != 0,
                (flags & LEARNER) != 0,
                (flags & RECENT_REPORT) != 0,
                fields.getLong(),
                fields.getLong(),
                fields.getLong(),
                fields.getLong(),
                LogFloor.read(fields));
    }
}
