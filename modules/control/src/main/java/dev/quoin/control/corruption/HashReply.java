package dev.quoin.control.corruption;

import java.nio.ByteBuffer;

/**
 * A member's response to a hash request.
 *
 * @param state whether the hash is available
 * @param hash the hash, if available. A {@code PENDING} response to a peer has the low 32 bits of the member's applied
 *     index instead, or 0 if they are unknown
 */
record HashReply(State state, int hash) {
    static final HashReply PENDING = new HashReply(State.PENDING, 0);
    static final HashReply GONE = new HashReply(State.GONE, 0);
    static final HashReply SILENT = new HashReply(State.SILENT, 0);

    /** The availability of a hash. The codes are part of the wire format. */
    enum State {
        /** The hash is available. */
        KNOWN(0),
        /** The hash is being computed, or the member has not reached the revision yet. */
        PENDING(1),
        /** The member has compacted past the requested point. */
        GONE(2),
        /** The member did not respond. This state is only assigned locally, and is never sent to a peer. */
        SILENT(3),
        /**
         * An etcd member has returned a hash. {@link HashRound} decides whether it counts as {@code KNOWN}. This state
         * is never sent to a peer either.
         */
        FROM_ETCD(4);

        private final byte code;

        State(int code) {
            this.code = (byte) code;
        }
    }

    byte[] encode() {
        return ByteBuffer.allocate(1 + Integer.BYTES)
                .put(state.code)
                .putInt(hash)
                .array();
    }

    /** Decodes a response. A malformed response counts as {@code SILENT}. */
    static HashReply decode(byte[] bytes) {
        if (bytes.length != 1 + Integer.BYTES) {
            return SILENT;
        }
        for (State known : State.values()) {
            if (known != State.SILENT && known.code == bytes[0]) {
                return new HashReply(known, ByteBuffer.wrap(bytes).getInt(1));
            }
        }
        return SILENT;
    }
}
