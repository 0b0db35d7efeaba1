package dev.quoin.consensus.raft.wal;

import dev.quoin.api.host.Seal;
import dev.quoin.api.host.Sealing;
import dev.quoin.api.peer.MemberIdentity;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A segment that is part of the log. */
final class OpenSegment {
    private final Segment segment;
    private final SegmentHeader header;
    private volatile long bytes;
    private volatile @Nullable Seal seal;

    OpenSegment(Segment segment, SegmentHeader header, long bytes) {
        this.segment = segment;
        this.header = header;
        this.bytes = bytes;
    }

    Path path() {
        return segment.path();
    }

    long sequence() {
        return segment.sequence();
    }

    long firstIndex() {
        return segment.firstIndex();
    }

    /** Returns the salt that is mixed into the check field of each record header in this segment. */
    int salt() {
        return header.crc();
    }

    boolean allowsCompression() {
        return header.version() == SegmentHeader.COMPRESSED_VERSION;
    }

    /** Returns the cipher for this segment's entry data, or null if it is unencrypted. */
    @Nullable
    Seal seal() {
        return seal;
    }

    void sealWith(Seal ofSegment) {
        seal = ofSegment;
    }

    /** Opens the cipher described by the segment's first record. */
    void openSeal(Sealing sealing, byte[] sealHeader) throws IOException {
        seal = sealing.open(segment.path(), sealHeader, ownerOf(header.identity()));
    }

    /** Returns the owner name that identifies a member in encrypted files. */
    static String ownerOf(MemberIdentity identity) {
        return "cluster %x member %x".formatted(identity.clusterId(), identity.memberId());
    }

    /** Returns true if this segment matches the current encryption settings. */
    boolean fits(Sealing sealing) {
        Seal own = seal;
        return sealing.isOn() ? own != null && own.isCurrent() : own == null;
    }

    /** Returns the size of the file. */
    long bytes() {
        return bytes;
    }

    void setBytes(long size) {
        bytes = size;
    }
}
