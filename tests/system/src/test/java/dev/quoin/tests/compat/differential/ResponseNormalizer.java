package dev.quoin.tests.compat.differential;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.mvcc.KeyValue;
import dev.quoin.protocol.rpc.AlarmMember;
import dev.quoin.protocol.rpc.AlarmResponse;
import dev.quoin.protocol.rpc.LeaseTimeToLiveResponse;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeRequest.SortTarget;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.protocol.rpc.StatusResponse;
import java.util.Comparator;

/** Normalizes the parts of a response whose order is not guaranteed. */
final class ResponseNormalizer {

    private static final Comparator<ByteString> ORDER = ByteString.unsignedLexicographicalComparator();

    /** The largest result for which etcd's sort is stable. */
    private static final int SORTED_STABLY = 12;

    private ResponseNormalizer() {}

    static Message of(Message request, Message response) {
        return switch (response) {
            case LeaseTimeToLiveResponse lease -> sorted(lease);
            case StatusResponse status ->
                status.toBuilder()
                        .clearErrors()
                        .addAllErrors(status.getErrorsList().stream().sorted().toList())
                        .build();
            case AlarmResponse alarms ->
                alarms.toBuilder()
                        .clearAlarms()
                        .addAllAlarms(alarms.getAlarmsList().stream()
                                .sorted(Comparator.comparing(AlarmMember::toString))
                                .toList())
                        .build();
            case RangeResponse range
            when isSorted((RangeRequest) request) && range.getCount() > SORTED_STABLY ->
                sorted((RangeRequest) request, range);
            default -> response;
        };
    }

    private static boolean isSorted(RangeRequest request) {
        return request.getSortTarget() != SortTarget.KEY;
    }

    private static Message sorted(LeaseTimeToLiveResponse lease) {
        return lease.toBuilder()
                .clearKeys()
                .addAllKeys(lease.getKeysList().stream().sorted(ORDER).toList())
                .build();
    }

    /**
     * Sorts the returned keys. If the request has a limit, removes the keys instead. The limit may cut through a group
     * of keys that tie in the sort order, and each server may then return different keys from that group.
     */
    private static Message sorted(RangeRequest request, RangeResponse range) {
        RangeResponse.Builder sorted = range.toBuilder().clearKvs();
        return request.getLimit() > 0
                ? sorted.build()
                : sorted.addAllKvs(range.getKvsList().stream()
                                .sorted(Comparator.comparing(KeyValue::getKey, ORDER))
                                .toList())
                        .build();
    }
}
