package dev.quoin.ctl.command.record;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.quoin.protocol.rpc.Compare;
import dev.quoin.protocol.rpc.LeaseRevokeRequest;
import dev.quoin.protocol.rpc.PutRequest;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Maps recorded lease IDs to replacement IDs. A lease gets a replacement if its recorded ID is already in use on the
 * target cluster.
 */
final class LeaseIds {
    private final Map<Long, Long> others = new ConcurrentHashMap<>();

    void put(long recorded, long target) {
        others.put(recorded, target);
    }

    /** Returns the request with all lease IDs translated to those of the target. */
    Message apply(Message request) {
        if (others.isEmpty()) {
            return request;
        }
        return switch (request) {
            case PutRequest put -> put.toBuilder().setLease(id(put.getLease())).build();
            case LeaseRevokeRequest revoke ->
                revoke.toBuilder().setID(id(revoke.getID())).build();
            case Compare compare
            when compare.getTarget() == Compare.CompareTarget.LEASE ->
                compare.toBuilder().setLease(id(compare.getLease())).build();
            default -> inside(request);
        };
    }

    private long id(long recorded) {
        return others.getOrDefault(recorded, recorded);
    }

    private Message inside(Message request) {
        Message.Builder changed = request.toBuilder();
        for (Map.Entry<FieldDescriptor, Object> field : request.getAllFields().entrySet()) {
            if (field.getKey().getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
                continue;
            }
            changed.setField(
                    field.getKey(),
                    field.getKey().isRepeated()
                            ? ((List<?>) field.getValue())
                                    .stream().map(each -> apply((Message) each)).toList()
                            : apply((Message) field.getValue()));
        }
        return changed.build();
    }
}
