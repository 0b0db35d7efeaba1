package dev.quoin.consensus.sharedlog.recovery;

import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.consensus.sharedlog.order.History;
import java.nio.ByteBuffer;
import java.util.stream.LongStream;

/**
 * A member's description of its state, for the recovery command.
 *
 * @param identity the cluster ID and member ID
 * @param status how the state relates to the configured log
 * @param applied the index of the last applied entry
 * @param seedIndex the index of the state from which the member's log started
 * @param position the last position that the member has read
 * @param sum the checksum of the record at that position
 * @param sums the checksums of the records from {@code applied} backward; 0 if unknown, with the sign bit set for a
 *     write
 */
public record MemberReport(
        MemberIdentity identity, Status status, long applied, long seedIndex, long position, int sum, int[] sums) {
    /** The name of the peer RPC. Its request is empty if the caller does not know {@link Status#UNBOUND}. */
    public static final String RPC = "log-state";

    private static final int HEAD = 1 + 5 * Long.BYTES + Integer.BYTES;

    /** The relations between a state and a log. Their order is part of the format. */
    public enum Status {
        FOLLOWING("matches its log"),
        JOINING("is joining its log"),
        UNKNOWN("cannot read its log"),
        MISMATCHED("does not match its log"),
        NEEDS_RESTART("does not match its log, and needs a restart"),
        WAITING("waits for a new log"),
        UNBOUND("waits for other members to confirm its log");

        final String text;

        Status(String text) {
            this.text = text;
        }
    }

    /** Returns the bytes of the response. */
    public byte[] encode() {
        byte[] bytes = new byte[HEAD + sums.length * Integer.BYTES];
        ByteBuffer out = ByteBuffer.wrap(bytes).putLong(identity.clusterId()).putLong(identity.memberId());
        out.put((byte) status.ordinal())
                .putLong(applied)
                .putLong(seedIndex)
                .putLong(position)
                .putInt(sum);
        out.asIntBuffer().put(sums);
        return bytes;
    }

    static MemberReport decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        int[] sums = new int[(bytes.length - HEAD) / Integer.BYTES];
        in.slice(HEAD, bytes.length - HEAD).asIntBuffer().get(sums);
        return new MemberReport(
                new MemberIdentity(in.getLong(), in.getLong()),
                Status.values()[in.get()],
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getInt(),
                sums);
    }

    long id() {
        return identity.memberId();
    }

    String name() {
        return Long.toHexString(id());
    }

    private int at(long index) {
        return flagged(index) & Integer.MAX_VALUE;
    }

    private int flagged(long index) {
        return index <= applied && applied - index < sums.length ? sums[(int) (applied - index)] : 0;
    }

    private LongStream indexes() {
        return LongStream.rangeClosed(applied - sums.length + 1, applied);
    }

    /** Returns the first index at which the two states are known to differ, or 0. */
    long forkWith(MemberReport other) {
        return indexes()
                .filter(index -> History.differ(at(index), other.at(index)))
                .findFirst()
                .orElse(0);
    }

    /** Returns true if the other state provably contains all entries of this one. */
    boolean isPrefixOf(MemberReport other) {
        return id() == other.id()
                || applied == 0
                || (at(applied) != 0 && at(applied) == other.at(applied) && forkWith(other) == 0);
    }

    long writesFrom(long first) {
        return indexes().filter(index -> index >= first && flagged(index) < 0).count();
    }
}
