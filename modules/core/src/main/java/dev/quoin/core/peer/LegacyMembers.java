package dev.quoin.core.peer;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Translates messages to and from members that run an early Quoin version, to allow a rolling upgrade. The early format
 * has no data directory IDs. In that format, two {@code raft} message types also lack their last field, which is taken
 * as 0.
 *
 * <p>Once a peer has sent a message in the early format, this member uses that format for the peer. It stops doing so
 * when the connection is lost, because the peer may be upgraded before it reconnects. docs/internals/formats.md
 * describes the format. Thread-safe.
 */
final class LegacyMembers {
    private static final byte VERSION = 1;
    private static final byte APPEND = 3;
    private static final byte READ_INDEX = 15;
    private static final int SENDER_AT = 2;
    private static final int TERM_AT = SENDER_AT + 2 * Long.BYTES;

    private final Set<Long> seen = ConcurrentHashMap.newKeySet();

    /**
     * Returns true if a message has the early format. That format has the sender's ID at a fixed offset, where the
     * current format has random bytes.
     */
    static boolean isEarly(long sender, byte[] message) {
        return message.length > TERM_AT
                && message[0] == VERSION
                && ByteBuffer.wrap(message).order(ByteOrder.LITTLE_ENDIAN).getLong(SENDER_AT) == sender;
    }

    /** Converts a message from an early member to the engine's format. */
    byte[] received(long sender, byte[] message) {
        seen.add(sender);
        boolean lacksField = message[1] == APPEND || message[1] == READ_INDEX;
        return lacksField ? Arrays.copyOf(message, message.length + 1) : message;
    }

    boolean includes(long member) {
        return !seen.isEmpty() && seen.contains(member);
    }

    void forget(long member) {
        seen.remove(member);
    }

    /** Converts an engine message to the early format. */
    static List<byte[]> toSend(List<byte[]> message) {
        byte kind = message.getFirst()[1];
        byte[] last = message.getLast();
        return switch (kind) {
            case APPEND -> withLast(message, Arrays.copyOf(last, last.length - 1));
            case READ_INDEX -> withLast(message, Arrays.copyOf(last, endOfTerm(last) + Long.BYTES));
            default -> message;
        };
    }

    private static List<byte[]> withLast(List<byte[]> message, byte[] last) {
        List<byte[]> parts = new ArrayList<>(message);
        parts.set(parts.size() - 1, last);
        return parts;
    }

    /** Returns the offset after the term, which is a varint. */
    private static int endOfTerm(byte[] message) {
        int at = TERM_AT;
        while (message[at] < 0) {
            at++;
        }
        return at + 1;
    }
}
