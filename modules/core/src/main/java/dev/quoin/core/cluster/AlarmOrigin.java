package dev.quoin.core.cluster;

import dev.quoin.core.wire.PrivateFields;
import dev.quoin.protocol.rpc.AlarmRequest;

/**
 * Marks the alarms that a member raises automatically. The mark is an extra field that Quoin adds to etcd's
 * {@code AlarmRequest}. Alarms that an operator raises have no mark.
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
