package dev.quoin.core.cluster;

import dev.quoin.core.wire.PrivateFields;
import dev.quoin.protocol.membership.ClusterMemberAttrSetRequest;

/**
 * Reads and writes the data directory ID that a member publishes together with its name. The ID is in an extra field
 * that Quoin adds to etcd's message.
 */
public final class DirectoryIdField {
    private DirectoryIdField() {}

    /** Returns the request with the data directory ID attached. */
    public static ClusterMemberAttrSetRequest with(ClusterMemberAttrSetRequest request, long directoryId) {
        return PrivateFields.fixed64(request.toBuilder(), directoryId).build();
    }

    /** Returns the data directory ID, or 0 if the request has none. */
    public static long of(ClusterMemberAttrSetRequest request) {
        return PrivateFields.fixed64(request, 0);
    }
}
