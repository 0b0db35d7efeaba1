package dev.quoin.core.cluster;

import dev.quoin.core.wire.PrivateFields;
import dev.quoin.protocol.rpc.CompactionRequest;

/**
 * Encodes compaction requests for the log. A private field tells the members which changes to the history all of them
 * support: 1 for format level 4, and 2 for level 5.
 */
public final class CompactionRequests {
    /** The last format level without the field. */
    private static final int FORMATS_WITHOUT_FIELD = 3;

    private static final int ORPHAN_REMOVAL = 1;
    private static final int GENERATIONS = 2;

    private CompactionRequests() {}

    /** Encodes a request without any unknown fields of a client. */
    public static byte[] encode(long revision, boolean physical, PeerVersions peers) {
        CompactionRequest.Builder request =
                CompactionRequest.newBuilder().setRevision(revision).setPhysical(physical);
        int support = Math.min(GENERATIONS, peers.commonFormats() - FORMATS_WITHOUT_FIELD);
        return (support > 0 ? PrivateFields.varint(request, support) : request)
                .build()
                .toByteArray();
    }

    /** Returns true if all members remove orphaned versions. Their hashes would otherwise differ. */
    public static boolean allowsOrphanRemoval(CompactionRequest logged) {
        return PrivateFields.varint(logged, 0) >= ORPHAN_REMOVAL;
    }

    /** Returns true if all members can open a snapshot whose history has generations. */
    public static boolean allowsGenerations(CompactionRequest logged) {
        return PrivateFields.varint(logged, 0) >= GENERATIONS;
    }
}
