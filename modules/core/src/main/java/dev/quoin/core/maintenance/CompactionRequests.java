package dev.quoin.core.maintenance;

import dev.quoin.core.cluster.PeerVersions;
import dev.quoin.core.wire.PrivateFields;
import dev.quoin.protocol.rpc.CompactionRequest;

/**
 * Encodes compaction requests for the log. A private field tells the members to remove the orphaned versions that
 * earlier builds have left. It is set only if all members do so, because their hashes would otherwise differ.
 */
public final class CompactionRequests {
    /** The format level from which members understand the field. */
    private static final int FORMATS = 4;

    private CompactionRequests() {}

    /** Encodes a request without any unknown fields of a client. */
    public static byte[] encode(long revision, boolean physical, PeerVersions peers) {
        CompactionRequest.Builder request =
                CompactionRequest.newBuilder().setRevision(revision).setPhysical(physical);
        return (peers.commonFormats() >= FORMATS ? PrivateFields.varint(request, 1) : request)
                .build()
                .toByteArray();
    }
}
