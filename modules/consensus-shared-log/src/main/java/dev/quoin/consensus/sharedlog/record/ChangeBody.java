package dev.quoin.consensus.sharedlog.record;

import dev.quoin.api.consensus.MemberChange;
import dev.quoin.api.consensus.MemberChange.Kind;
import java.nio.ByteBuffer;

/** Encodes a membership change: its kind, the member ID, and the length-prefixed context. */
public final class ChangeBody {
    private static final Kind[] KINDS = {Kind.ADD_VOTER, Kind.ADD_LEARNER, Kind.REMOVE, Kind.UPDATE};
    private static final int HEAD = 1 + Long.BYTES + Integer.BYTES;

    private ChangeBody() {}

    static int size(MemberChange change) {
        return HEAD + change.context().length;
    }

    static void put(ByteBuffer out, MemberChange change) {
        byte code = switch (change.kind()) {
            case ADD_VOTER -> 0;
            case ADD_LEARNER -> 1;
            case REMOVE -> 2;
            case UPDATE -> 3;
        };
        out.put(code).putLong(change.memberId()).putInt(change.context().length).put(change.context());
    }

    static MemberChange get(ByteBuffer in) {
        Kind kind = KINDS[in.get()];
        long member = in.getLong();
        byte[] context = new byte[in.getInt()];
        in.get(context);
        return new MemberChange(kind, member, context);
    }

    /** Encodes a change as a record body. */
    public static byte[] encode(MemberChange change) {
        ByteBuffer out = ByteBuffer.allocate(size(change));
        put(out, change);
        return out.array();
    }

    /** Reads the body of a record. */
    public static MemberChange decode(byte[] body) {
        return get(ByteBuffer.wrap(body));
    }
}
