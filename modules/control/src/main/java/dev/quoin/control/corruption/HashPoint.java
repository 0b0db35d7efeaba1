package dev.quoin.control.corruption;

import java.nio.ByteBuffer;

/**
 * The point in history at which members compare hashes.
 *
 * @param revision the last revision included
 * @param compacted the compacted revision, or -1 if there is none. It is part of the point because a compaction changes
 *     the hash
 * @param isScan true for the {@link dev.quoin.core.store.ScanChecksum}, and false for etcd's hash
 */
record HashPoint(long revision, long compacted, boolean isScan) {
    /** Creates the point of etcd's hash. */
    HashPoint(long revision, long compacted) {
        this(revision, compacted, false);
    }

    /** Returns the same point for the scan checksum. */
    HashPoint ofScan() {
        return new HashPoint(revision, compacted, true);
    }

    /** Returns the peer RPC that requests the value at this point. */
    String method() {
        return isScan ? HashKeeper.SCAN_METHOD : HashKeeper.RPC_METHOD;
    }

    byte[] encode() {
        return ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(revision)
                .putLong(compacted)
                .array();
    }

    /**
     * Decodes a point.
     *
     * @throws IllegalArgumentException if the bytes are malformed or the revision is below the compacted revision
     */
    static HashPoint decode(byte[] bytes) {
        if (bytes.length != 2 * Long.BYTES) {
            throw new IllegalArgumentException("invalid hash request of " + bytes.length + " bytes");
        }
        ByteBuffer fields = ByteBuffer.wrap(bytes);
        HashPoint point = new HashPoint(fields.getLong(), fields.getLong());
        if (point.revision < point.compacted) {
            throw new IllegalArgumentException(
                    "revision " + point.revision + " is below the compacted revision " + point.compacted);
        }
        return point;
    }
}
