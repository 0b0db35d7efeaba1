package dev.quoin.core.cluster;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.api.consensus.MemberChange;
import dev.quoin.core.wire.PrivateFields;
import dev.quoin.protocol.rpc.Member;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The replacement of a member that has lost its data. See docs/internals/repair.md.
 *
 * @param oldId the ID of the member that is replaced
 * @param newId the ID of the replacement
 * @param voter whether the replacement is to be promoted
 * @param attempt the position of this repair in a series of recent repairs of one member, starting at 1
 * @param wallMillis the time at which the repair began, by the leader's clock
 * @param oldRemoved whether this repair has removed the old member
 * @param peerUrls the peer URLs of both members
 */
public record Repair(
        long oldId,
        long newId,
        boolean voter,
        int attempt,
        long wallMillis,
        boolean oldRemoved,
        List<String> peerUrls) {
    private static final String FORMAT = "1";
    private static final int FIELDS_BEFORE_URLS = 7;

    /** Copies the URLs. */
    public Repair {
        peerUrls = List.copyOf(peerUrls);
    }

    /** Returns the change that begins this repair. It sets the old member's URLs to their current value. */
    public MemberChange beginning() {
        return change(MemberChange.Kind.UPDATE);
    }

    /** Returns the change that removes the old member. */
    public MemberChange removal() {
        return change(MemberChange.Kind.REMOVE);
    }

    private MemberChange change(MemberChange.Kind kind) {
        Member.Builder old = Member.newBuilder().setID(oldId).addAllPeerURLs(peerUrls);
        return ChangeContext.change(kind, PrivateFields.text(old, encode()).build(), false);
    }

    /** Returns the repair that proposed a change, or null if an operator proposed it. */
    static @Nullable Repair of(MemberChange change) {
        try {
            return decode(PrivateFields.text(ChangeContext.member(change)));
        } catch (InvalidProtocolBufferException e) {
            return null;
        }
    }

    Repair afterRemoval() {
        return new Repair(oldId, newId, voter, attempt, wallMillis, true, peerUrls);
    }

    Repair asVoter() {
        return new Repair(oldId, newId, true, attempt, wallMillis, oldRemoved, peerUrls);
    }

    String encode() {
        return String.join(
                " ",
                FORMAT,
                Long.toHexString(oldId),
                Long.toHexString(newId),
                Boolean.toString(voter),
                Integer.toString(attempt),
                Long.toString(wallMillis),
                Boolean.toString(oldRemoved),
                String.join(" ", peerUrls));
    }

    /** Decodes a repair. Returns null if the text is malformed or has another format, so that applying never fails. */
    static @Nullable Repair decode(String text) {
        List<String> fields = List.of(text.split(" "));
        if (fields.size() <= FIELDS_BEFORE_URLS || !fields.getFirst().equals(FORMAT)) {
            return null;
        }
        try {
            return new Repair(
                    Long.parseUnsignedLong(fields.get(1), 16),
                    Long.parseUnsignedLong(fields.get(2), 16),
                    Boolean.parseBoolean(fields.get(3)),
                    Integer.parseInt(fields.get(4)),
                    Long.parseLong(fields.get(5)),
                    Boolean.parseBoolean(fields.get(6)),
                    fields.subList(FIELDS_BEFORE_URLS, fields.size()));
        } catch (NumberFormatException e) {
            return null;
        }
    }
}
