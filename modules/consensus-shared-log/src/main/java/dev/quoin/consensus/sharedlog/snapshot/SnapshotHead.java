package dev.quoin.consensus.sharedlog.snapshot;

import dev.quoin.api.consensus.Membership;
import dev.quoin.api.consensus.SnapshotMeta;
import dev.quoin.consensus.sharedlog.place.Checkpoint;
import dev.quoin.consensus.sharedlog.place.Claim;
import dev.quoin.consensus.sharedlog.place.Numbering;
import dev.quoin.consensus.sharedlog.record.Writer;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * The header message that precedes a snapshot.
 *
 * @param meta the snapshot's index, term and membership
 * @param position the log position that the snapshot covers
 * @param numbering the mapping from positions to indexes
 * @param claim the leader's claim at that position
 * @param key the log's wrapped keys, or an empty array
 * @param proof the checksums that tie the snapshot to the log and to the receiver's state
 */
public record SnapshotHead(
        SnapshotMeta meta, long position, Numbering numbering, Claim claim, byte[] key, Proof proof) {
    private static final byte VERSION = 2;
    private static final byte WITHOUT_PROOF = 1;
    private static final int PROOF_BYTES = Long.BYTES + 2 * Integer.BYTES;
    private static final int FIXED = 1 + 7 * Long.BYTES + 4 * Integer.BYTES;
    private static final int MAX_MEMBERS = 1 << 16;

    /**
     * The sender's checksums, each 0 if unknown.
     *
     * @param sum the checksum of the record at the snapshot's position
     * @param askedIndex the receiver's applied index, as its request states it
     * @param askedSum the checksum of the record at that index, or a negative value if that record is not an entry
     */
    public record Proof(int sum, long askedIndex, int askedSum) {
        /** The value for a sender or receiver of an earlier release. */
        public static final Proof NONE = new Proof(0, 0, 0);
    }

    /** Returns the bytes of the message. */
    public byte[] encode() {
        Membership members = meta.membership();
        int count = members.voters().size() + members.learners().size();
        boolean proves = !proof.equals(Proof.NONE);
        ByteBuffer out = ByteBuffer.allocate(FIXED + (proves ? PROOF_BYTES : 0) + count * Long.BYTES + key.length);
        out.put(proves ? VERSION : WITHOUT_PROOF);
        if (proves) {
            out.putInt(proof.sum).putLong(proof.askedIndex).putInt(proof.askedSum);
        }
        out.putLong(meta.index()).putLong(meta.term()).putLong(position);
        out.putLong(numbering.founded()).putLong(numbering.index()).putInt(numbering.members());
        out.putLong(claim.term())
                .putLong(claim.leader().member())
                .putInt(claim.leader().incarnation());
        put(out, members.voters());
        put(out, members.learners());
        return out.put(key).array();
    }

    private static void put(ByteBuffer out, Set<Long> ids) {
        out.putInt(ids.size());
        ids.stream().sorted().forEach(out::putLong);
    }

    /**
     * Decodes a header.
     *
     * @throws IOException if the message is invalid
     */
    public static SnapshotHead decode(byte[] message) throws IOException {
        ByteBuffer in = ByteBuffer.wrap(message);
        try {
            byte version = in.get();
            if (version != VERSION && version != WITHOUT_PROOF) {
                throw new IOException(
                        "unsupported snapshot version " + version + "; this member supports version " + VERSION);
            }
            Proof proof = version == VERSION ? new Proof(in.getInt(), in.getLong(), in.getInt()) : Proof.NONE;
            long index = in.getLong();
            long term = in.getLong();
            long position = in.getLong();
            Numbering numbering = new Numbering(in.getLong(), in.getLong(), in.getInt());
            Claim claim = new Claim(in.getLong(), new Writer(in.getLong(), in.getInt()));
            Membership members = new Membership(ids(in), ids(in), Set.of(), Set.of(), false);
            byte[] key = new byte[in.remaining()];
            in.get(key);
            return new SnapshotHead(new SnapshotMeta(index, term, members), position, numbering, claim, key, proof);
        } catch (BufferUnderflowException e) {
            throw new IOException("the snapshot header is truncated", e);
        }
    }

    private static Set<Long> ids(ByteBuffer in) throws IOException {
        int count = in.getInt();
        if (count < 0 || count > MAX_MEMBERS) {
            throw new IOException("invalid snapshot header with " + count + " members");
        }
        Set<Long> ids = new HashSet<>();
        for (int i = 0; i < count; i++) {
            ids.add(in.getLong());
        }
        return ids;
    }

    /** Returns the checkpoint of a member that has installed this snapshot. */
    public Checkpoint checkpoint() {
        NavigableMap<Long, Claim> claims = new TreeMap<>();
        claims.put(meta.index(), claim);
        return new Checkpoint(numbering, claims, meta.index(), position, proof.sum, key.length > 0);
    }
}
