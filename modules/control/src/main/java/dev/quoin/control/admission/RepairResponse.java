package dev.quoin.control.admission;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The response to a repair request.
 *
 * @param memberId the ID to use, or 0 unless the kind is {@code JOIN}
 * @param reason the reason to wait, if the kind is {@code WAIT} or {@code CONNECTED}
 */
public record RepairResponse(Kind kind, long memberId, String reason) {
    /**
     * States that the sender's log holds no unapplied membership change, and that it has applied all entries that it
     * knows to be committed. The text is part of the wire format. Earlier releases ignore it, and never send it.
     */
    public static final RepairResponse VOUCH = new RepairResponse(Kind.NO_OPINION, 0, "the member list is current");

    private static final int FIELDS = 3;

    /** The end of the reason in {@link #stillConnected}. It is part of the wire format. */
    private static final String STILL_CONNECTED = " has these peer URLs and is still connected";

    /** The kinds of response, from the most to the least decisive. The names are part of the wire format. */
    public enum Kind {
        /** The process may start with an empty data directory under the given ID. */
        JOIN,
        /** The repair is in progress or cannot begin yet. */
        WAIT,
        /** Another process runs as the member. Sent as {@code WAIT} with a fixed reason. */
        CONNECTED,
        /** The process is not a member of the cluster. */
        NOT_A_MEMBER,
        /** Only a leader can decide, and the listed ID is not available to the process. */
        NEEDS_LEADER,
        /** The responding member does not decide, and has no objection. */
        NO_OPINION
    }

    public static RepairResponse of(Kind kind) {
        return new RepairResponse(kind, 0, "");
    }

    public static RepairResponse join(long memberId) {
        return new RepairResponse(Kind.JOIN, memberId, "");
    }

    public static RepairResponse waitBecause(String reason) {
        return new RepairResponse(Kind.WAIT, 0, reason);
    }

    public static RepairResponse stillConnected(long memberId) {
        return new RepairResponse(Kind.CONNECTED, 0, "member " + Long.toHexString(memberId) + STILL_CONNECTED);
    }

    public byte[] encode() {
        return String.join("\n", (kind == Kind.CONNECTED ? Kind.WAIT : kind).name(), Long.toHexString(memberId), reason)
                .getBytes(UTF_8);
    }

    /** Decodes a response. A response that this version does not understand makes the process wait. */
    public static RepairResponse decode(byte[] bytes) {
        String[] fields = new String(bytes, UTF_8).split("\n", FIELDS);
        try {
            if (fields.length == FIELDS) {
                Kind kind = fields[2].endsWith(STILL_CONNECTED) ? Kind.CONNECTED : Kind.valueOf(fields[0]);
                return new RepairResponse(kind, Long.parseUnsignedLong(fields[1], 16), fields[2]);
            }
        } catch (IllegalArgumentException e) {
            return waitBecause("a member sent an unknown response: " + e.getMessage());
        }
        return waitBecause("a member sent an invalid response of " + bytes.length + " bytes");
    }
}
