package dev.quoin.core.cluster;

import dev.quoin.core.wire.PrivateFields;
import dev.quoin.protocol.rpc.AlarmRequest;

/**
 * Marks alarms that a member raises automatically, in a field that etcd's {@code AlarmRequest} does not have. An
 * operator's alarms have no mark.
 */
final class AlarmOrigin {
    private AlarmOrigin() {}

    static AlarmRequest own(AlarmRequest request) {
        return PrivateFields.varint(request.toBuilder(), 1).build();
    }

    static boolean isOwn(AlarmRequest request) {
        return PrivateFields.isIn(request);
    }
}
