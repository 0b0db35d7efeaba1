package dev.quoin.core.cluster;

import dev.quoin.core.wire.PrivateFields;
import dev.quoin.protocol.membership.ClusterMemberAttrSetRequest;

/** The data directory ID that a member publishes with its name, in a field that etcd's message does not have. */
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
