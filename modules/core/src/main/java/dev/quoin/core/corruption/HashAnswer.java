package dev.quoin.core.corruption;

import java.nio.ByteBuffer;

/**
 * A member's response to a hash request.
 *
 * @param state whether the hash is available
 * @param hash the hash, if available
 */
record HashAnswer(State state, int hash) {
    static final HashAnswer PENDING = new HashAnswer(State.PENDING, 0);
    static final HashAnswer GONE = new HashAnswer(State.GONE, 0);
    static final HashAnswer SILENT = new HashAnswer(State.SILENT, 0);

    /** The availability of a hash. The ordinals are part of the wire format. */
    enum State {
        /** The hash is available. */
        KNOWN,
        /** The hash is being computed, or the member has not reached the revision yet. */
        PENDING,
        /** The member has compacted past the requested point. */
        GONE,
        /** The member did not respond. Never sent. */
        SILENT
    }

    byte[] encode() {
        return ByteBuffer.allocate(1 + Integer.BYTES)
                .put((byte) state.ordinal())
                .putInt(hash)
                .array();
    }

    /** Decodes a response. A malformed response counts as {@code SILENT}. */
    static HashAnswer decode(byte[] bytes) {
        if (bytes.length != 1 + Integer.BYTES || bytes[0] < 0 || bytes[0] >= State.SILENT.ordinal()) {
            return SILENT;
        }
        ByteBuffer fields = ByteBuffer.wrap(bytes);
        return new HashAnswer(State.values()[fields.get()], fields.getInt());
    }
}
