package dev.quoin.core.peer;

import dev.quoin.core.history.HistorySummary;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The description of a process that both ends send in the handshake of a message stream.
 *
 * @param receiversFloor the floor that the sender has on record for the receiver
 */
record Greeting(Set<Flag> flags, Claim claim, long lastIndex, long lastTerm, LogFloor receiversFloor) {
    private static final byte VERSION = 1;
    private static final int FIXED_BYTES = 2 + 4 * Long.BYTES + LogFloor.BYTES;

    enum Flag {
        /** The sender has dialed a URL of the receiver for this stream. */
        DIALS(1),
        /** The sender has no vote. */
        LEARNER(2),
        /** A process of the receiver's member has reported its floor a moment ago. */
        RECENT_REPORT(4),
        /** The sender knows that it was rolled back, and is a {@link RestrictedFollower}. */
        RESTRICTED(8),
        /** The greeting has a history, and the sender takes a {@link PeerReport}. */
        COMPARES(16),
        /** The sender has yet to apply committed entries of its log, so its history may end before a fork. */
        REPLAYING(32);

        private final int bit;

        Flag(int bit) {
            this.bit = bit;
        }
    }

    boolean has(Flag flag) {
        return flags.contains(flag);
    }

    long directoryId() {
        return claim.directoryId();
    }

    long processId() {
        return claim.processId();
    }

    byte[] encode() {
        ByteBuffer bytes = ByteBuffer.allocate(
                        FIXED_BYTES + Long.BYTES + claim.history().bytes())
                .put(VERSION)
                .put((byte) flags.stream().mapToInt(flag -> flag.bit).sum())
                .putLong(claim.directoryId())
                .putLong(claim.processId())
                .putLong(lastIndex)
                .putLong(lastTerm);
        receiversFloor.writeTo(bytes).putLong(claim.objectsTo());
        return claim.history().writeTo(bytes).array();
    }

    /** Returns null if the sender has sent no complete greeting of this version. A later release may append fields. */
    static @Nullable Greeting decode(byte[] bytes) {
        if (bytes.length < FIXED_BYTES || bytes[0] != VERSION) {
            return null;
        }
        ByteBuffer in = ByteBuffer.wrap(bytes).position(2);
        Set<Flag> flags = EnumSet.allOf(Flag.class);
        flags.removeIf(flag -> (bytes[1] & flag.bit) == 0);
        long directoryId = in.getLong();
        long processId = in.getLong();
        long lastIndex = in.getLong();
        long lastTerm = in.getLong();
        LogFloor floor = LogFloor.read(in);
        try {
            Claim claim = flags.contains(Flag.COMPARES)
                    ? new Claim(directoryId, processId, in.getLong(), HistorySummary.read(in))
                    : new Claim(directoryId, processId, 0, HistorySummary.EMPTY);
            return new Greeting(flags, claim, lastIndex, lastTerm, floor);
        } catch (BufferUnderflowException e) {
            return null;
        }
    }
}
