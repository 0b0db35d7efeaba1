package dev.quoin.consensus.sharedlog.place;

import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.consensus.sharedlog.record.Writer;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Encodes a checkpoint, preceded by a versioned magic number and a checksum. */
final class CheckpointCodec {
    /** "QSL" and the version. */
    private static final int MAGIC = 0x51534c01;

    private static final int HEAD = 2 * Integer.BYTES;
    private static final int FIXED = 6 * Long.BYTES + 3 * Integer.BYTES + 1;
    private static final int CLAIM = 3 * Long.BYTES + Integer.BYTES;

    private CheckpointCodec() {}

    /** A checkpoint and the member that owns it. */
    record Owned(MemberIdentity identity, Checkpoint checkpoint) {}

    static ByteBuffer encode(Owned owned) {
        Checkpoint checkpoint = owned.checkpoint;
        Numbering numbering = checkpoint.numbering();
        ByteBuffer out = ByteBuffer.allocate(HEAD + FIXED + checkpoint.claims().size() * CLAIM);
        out.position(HEAD);
        out.putLong(owned.identity.clusterId()).putLong(owned.identity.memberId());
        out.putLong(numbering.founded()).putLong(numbering.index()).putInt(numbering.members());
        out.putLong(checkpoint.index()).putLong(checkpoint.position()).putInt(checkpoint.sum());
        out.put((byte) (checkpoint.keyed() ? 1 : 0));
        out.putInt(checkpoint.claims().size());
        for (Map.Entry<Long, Claim> entry : checkpoint.claims().entrySet()) {
            Claim claim = entry.getValue();
            out.putLong(entry.getKey()).putLong(claim.term());
            out.putLong(claim.leader().member()).putInt(claim.leader().incarnation());
        }
        return out.putInt(0, MAGIC).putInt(Integer.BYTES, checksum(out)).flip();
    }

    @SuppressWarnings("ByteBufferBackingArray") // Callers pass buffers from ByteBuffer.allocate.
    private static int checksum(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes.array(), HEAD, bytes.limit() - HEAD);
        return (int) crc.getValue();
    }

    /** Returns null if the bytes are not a valid checkpoint. */
    static @Nullable Owned decode(ByteBuffer in) {
        if (in.limit() < HEAD + FIXED || in.getInt() != MAGIC || in.getInt() != checksum(in)) {
            return null;
        }
        MemberIdentity identity = new MemberIdentity(in.getLong(), in.getLong());
        Numbering numbering = new Numbering(in.getLong(), in.getLong(), in.getInt());
        long index = in.getLong();
        long position = in.getLong();
        int sum = in.getInt();
        boolean keyed = in.get() != 0;
        NavigableMap<Long, Claim> claims = new TreeMap<>();
        for (int left = in.getInt(); left > 0; left--) {
            claims.put(in.getLong(), new Claim(in.getLong(), new Writer(in.getLong(), in.getInt())));
        }
        return new Owned(identity, new Checkpoint(numbering, claims, index, position, sum, keyed));
    }
}
