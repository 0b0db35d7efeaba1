package dev.quoin.tests.compat.move;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.mvcc.Event;
import dev.quoin.protocol.rpc.AlarmRequest;
import dev.quoin.protocol.rpc.AlarmResponse;
import dev.quoin.protocol.rpc.HashKVRequest;
import dev.quoin.protocol.rpc.HashKVResponse;
import dev.quoin.protocol.rpc.LeaseLeasesRequest;
import dev.quoin.protocol.rpc.LeaseLeasesResponse;
import dev.quoin.protocol.rpc.LeaseStatus;
import dev.quoin.protocol.rpc.LeaseTimeToLiveRequest;
import dev.quoin.protocol.rpc.LeaseTimeToLiveResponse;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import dev.quoin.protocol.rpc.WatchResponse;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.ApiStream;
import java.util.ArrayList;
import java.util.List;

/**
 * Captures a server's client-visible state as text: all keys at every revision, events, hashes, leases with their keys,
 * and alarms.
 */
public final class Observed {
    private static final ByteString EVERYTHING = ByteString.copyFrom(new byte[] {0});

    private Observed() {}

    public static List<String> of(ApiClient client) {
        List<String> lines = new ArrayList<>();
        long last = revision(client);
        HashKVResponse now = hash(client, last);
        lines.add("revision " + last + " compacted " + now.getCompactRevision());
        for (long revision = Math.max(1, now.getCompactRevision()); revision <= last; revision++) {
            keys(client, revision, lines);
            // Skip the compacted revision. Until etcd restarts, it returns a cached hash for that revision. The cached
            // hash still includes the versions that the compaction removed.
            if (revision > now.getCompactRevision()) {
                lines.add("hash at " + revision + ": "
                        + Integer.toUnsignedString(hash(client, revision).getHash()));
            }
        }
        events(client, Math.max(1, now.getCompactRevision()) + 1, last, lines);
        leases(client, lines);
        AlarmRequest alarms = AlarmRequest.getDefaultInstance();
        client.call(EtcdMethods.MAINTENANCE_ALARM, alarms, AlarmResponse.class)
                .getAlarmsList()
                .forEach(alarm -> lines.add("alarm " + alarm));
        return lines;
    }

    static long revision(ApiClient client) {
        return hash(client, 0).getHeader().getRevision();
    }

    static String ids(ApiClient client) {
        var header = hash(client, 0).getHeader();
        return Long.toHexString(header.getClusterId()) + " " + Long.toHexString(header.getMemberId());
    }

    private static HashKVResponse hash(ApiClient client, long revision) {
        HashKVRequest request = HashKVRequest.newBuilder().setRevision(revision).build();
        return client.call(EtcdMethods.MAINTENANCE_HASH_KV, request, HashKVResponse.class);
    }

    private static void keys(ApiClient client, long revision, List<String> lines) {
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(EVERYTHING)
                .setRangeEnd(EVERYTHING)
                .setRevision(revision)
                .build();
        RangeResponse response = client.call(EtcdMethods.KV_RANGE, request, RangeResponse.class);
        lines.add("at " + revision + ": " + response.getCount() + " keys, "
                + Integer.toHexString(response.getKvsList().hashCode()) + " " + response.getKvsCount());
        response.getKvsList()
                .forEach(kv -> lines.add(kv.getKey().toStringUtf8() + " " + kv.getCreateRevision() + " "
                        + kv.getModRevision() + " " + kv.getVersion() + " " + kv.getLease() + " "
                        + kv.getValue().hashCode()));
    }

    private static void events(ApiClient client, long from, long last, List<String> lines) {
        try (ApiStream watch = client.open(EtcdMethods.WATCH)) {
            watch.send(WatchRequest.newBuilder()
                    .setCreateRequest(WatchCreateRequest.newBuilder()
                            .setKey(EVERYTHING)
                            .setRangeEnd(EVERYTHING)
                            .setStartRevision(from)
                            .setPrevKv(true))
                    .build());
            for (long seen = from - 1; seen < last; ) {
                for (Event event : watch.next(WatchResponse.class).getEventsList()) {
                    seen = event.getKv().getModRevision();
                    lines.add(event.getType() + " " + event.getKv().getKey().toStringUtf8() + " at " + seen + " after "
                            + event.getPrevKv().getModRevision() + ": "
                            + event.toByteString().hashCode());
                }
            }
        }
    }

    private static void leases(ApiClient client, List<String> lines) {
        LeaseLeasesRequest all = LeaseLeasesRequest.getDefaultInstance();
        client.call(EtcdMethods.LEASE_LEASES, all, LeaseLeasesResponse.class).getLeasesList().stream()
                .map(LeaseStatus::getID)
                .sorted()
                .forEach(id -> {
                    LeaseTimeToLiveRequest request = LeaseTimeToLiveRequest.newBuilder()
                            .setID(id)
                            .setKeys(true)
                            .build();
                    LeaseTimeToLiveResponse lease =
                            client.call(EtcdMethods.LEASE_TIME_TO_LIVE, request, LeaseTimeToLiveResponse.class);
                    List<String> keys = lease.getKeysList().stream()
                            .map(ByteString::toStringUtf8)
                            .sorted()
                            .toList();
                    lines.add("lease " + id + " for " + lease.getGrantedTTL() + ": " + keys);
                });
    }
}
