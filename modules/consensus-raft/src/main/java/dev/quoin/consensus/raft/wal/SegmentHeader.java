package dev.quoin.consensus.raft.wal;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.peer.MemberIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The header of a segment.
 *
 * @param version the format version
 * @param previousCrc the checksum of the previous segment's last record; 0 in the first segment
 * @param identity the member that owns the log
 * @param sequence the sequence number, starting at 1
 * @param firstIndex the next entry index at the time the segment was created
 * @param crc the checksum of the other fields. It is also the seed of the first record's checksum, and the salt for the
 *     check field of every record header in the segment
 */
record SegmentHeader(int version, int previousCrc, MemberIdentity identity, long sequence, long firstIndex, int crc) {
    static final int BYTES = 64;
    static final int VERSION = 1;

    /** The version of a segment with encrypted entries. Its first record identifies the key. */
    static final int SEALED_VERSION = 2;

    /** The version of a segment that may have compressed entries. */
    static final int COMPRESSED_VERSION = 3;

    private static final long MAGIC = 0x474f4c4e494f5551L; // "QUOINLOG"
    private static final int CRC_AT = 60;

    static SegmentHeader create(int version, int previousCrc, MemberIdentity identity, long sequence, long firstIndex) {
        SegmentHeader unchecked = new SegmentHeader(version, previousCrc, identity, sequence, firstIndex, 0);
        return new SegmentHeader(version, previousCrc, identity, sequence, firstIndex, crcOf(unchecked.encode()));
    }

    byte[] encode() {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES).order(ByteOrder.LITTLE_ENDIAN);
        bytes.putLong(MAGIC).putInt(version).putInt(previousCrc);
        bytes.putLong(identity.clusterId()).putLong(identity.memberId());
        bytes.putLong(sequence).putLong(firstIndex);
        return bytes.putInt(CRC_AT, crc).array();
    }

    /**
     * Decodes a header.
     *
     * @throws IllegalArgumentException if the bytes are not a valid header
     */
    static SegmentHeader decode(byte[] header) {
        ByteBuffer bytes = ByteBuffer.wrap(header).order(ByteOrder.LITTLE_ENDIAN);
        if (bytes.getLong() != MAGIC) {
            throw new IllegalArgumentException("not a log segment");
        }
        int version = bytes.getInt();
        int previousCrc = bytes.getInt();
        MemberIdentity identity = new MemberIdentity(bytes.getLong(), bytes.getLong());
        SegmentHeader decoded = new SegmentHeader(
                version, previousCrc, identity, bytes.getLong(), bytes.getLong(), bytes.getInt(CRC_AT));
        if (crcOf(header) != decoded.crc) {
            throw new IllegalArgumentException("header checksum does not match");
        }
        if (version < VERSION || version > COMPRESSED_VERSION) {
            throw new IllegalArgumentException(
                    "format version " + version + ", this program knows " + COMPRESSED_VERSION,
                    new ConfigException("the log needs another version of Quoin"));
        }
        return decoded;
    }

    /** Reads the header of a segment. */
    static SegmentHeader read(SegmentInput in) throws IOException, CorruptSegmentException {
        if (in.size() < BYTES) {
            throw new CorruptSegmentException(0, "the file is too short for a header");
        }
        try {
            return decode(in.copy(0, BYTES));
        } catch (IllegalArgumentException e) {
            throw new CorruptSegmentException(0, String.valueOf(e.getMessage()), e.getCause());
        }
    }

    /**
     * Checks that this header matches the file name and continues the checksum chain.
     *
     * @param segment the segment as described by its name
     * @param chain the checksum of the previous segment's last record, or null if there is none
     */
    void checkPosition(Segment segment, @Nullable Integer chain) throws CorruptSegmentException {
        if (sequence != segment.sequence() || firstIndex != segment.firstIndex()) {
            throw new CorruptSegmentException(0, "the header does not match the file name");
        }
        if (chain != null && previousCrc != chain) {
            throw new CorruptSegmentException(0, "the checksum chain does not continue from the previous segment");
        }
    }

    private static int crcOf(byte[] header) {
        CRC32C crc = new CRC32C();
        crc.update(header, 0, CRC_AT);
        return (int) crc.getValue();
    }
}
