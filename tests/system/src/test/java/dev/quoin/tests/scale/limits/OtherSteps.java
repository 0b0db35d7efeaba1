package dev.quoin.tests.scale.limits;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.cost.CostListResponse;
import dev.quoin.protocol.election.CampaignRequest;
import dev.quoin.protocol.election.CampaignResponse;
import dev.quoin.protocol.election.LeaderKey;
import dev.quoin.protocol.election.LeaderRequest;
import dev.quoin.protocol.election.LeaderResponse;
import dev.quoin.protocol.election.ProclaimRequest;
import dev.quoin.protocol.election.ResignRequest;
import dev.quoin.protocol.health.HealthCheckRequest;
import dev.quoin.protocol.health.HealthCheckResponse;
import dev.quoin.protocol.health.HealthListResponse;
import dev.quoin.protocol.lock.LockRequest;
import dev.quoin.protocol.lock.LockResponse;
import dev.quoin.protocol.lock.UnlockRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.quota.LimitRemoveRequest;
import dev.quoin.protocol.quota.LimitRule;
import dev.quoin.protocol.quota.LimitSetRequest;
import dev.quoin.protocol.quota.QuotaListResponse;
import dev.quoin.protocol.quota.QuotaRemoveRequest;
import dev.quoin.protocol.quota.QuotaRule;
import dev.quoin.protocol.quota.QuotaUsage;
import dev.quoin.protocol.quota.UsageRequest;
import dev.quoin.protocol.quota.UsageResponse;
import dev.quoin.protocol.record.RecordRequest;
import dev.quoin.protocol.record.RecordResponse;
import dev.quoin.protocol.reflection.ServerReflectionRequest;
import dev.quoin.protocol.reflection.ServerReflectionResponse;
import dev.quoin.protocol.rpc.DeleteRangeResponse;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.tests.harness.ApiStream;
import dev.quoin.tests.harness.Poll;
import java.util.ArrayList;
import java.util.List;

/** The steps for locks, elections, quotas, connections, and the services that describe the member. */
record OtherSteps(MeasuredMember member, Scale scale) {
    String lockAndElect() {
        Calls calls = member.calls();
        LockResponse lock = calls.call(
                EtcdMethods.LOCK_LOCK,
                LockRequest.newBuilder()
                        .setName(Scale.bytes("/lock"))
                        .setLease(1)
                        .build(),
                LockResponse.class);
        calls.call(
                EtcdMethods.LOCK_UNLOCK,
                UnlockRequest.newBuilder().setKey(lock.getKey()).build());
        assertThat(calls.count(RangeRequest.newBuilder().setKey(lock.getKey()))).isZero();

        LeaderRequest election =
                LeaderRequest.newBuilder().setName(Scale.bytes("/election")).build();
        LeaderKey leader = calls.call(
                        EtcdMethods.ELECTION_CAMPAIGN,
                        CampaignRequest.newBuilder()
                                .setName(election.getName())
                                .setLease(1)
                                .build(),
                        CampaignResponse.class)
                .getLeader();
        ByteString value = Scale.bytes("value");
        calls.call(
                EtcdMethods.ELECTION_PROCLAIM,
                ProclaimRequest.newBuilder().setLeader(leader).setValue(value).build());
        assertThat(calls.call(EtcdMethods.ELECTION_LEADER, election, LeaderResponse.class)
                        .getKv()
                        .getValue())
                .isEqualTo(value);
        try (ApiStream observed = calls.open(EtcdMethods.ELECTION_OBSERVE, election)) {
            assertThat(observed.next(LeaderResponse.class).getKv().getValue()).isEqualTo(value);
        }
        calls.call(
                EtcdMethods.ELECTION_RESIGN,
                ResignRequest.newBuilder().setLeader(leader).build());
        return "one lock, one election";
    }

    /** Sets a quota on all keys, and waits until the member has counted them. */
    String prefixQuota() {
        Calls calls = member.calls();
        calls.call(
                EtcdMethods.QUOTAS_SET,
                QuotaRule.newBuilder()
                        .setPrefix(Scale.FIRST_KEY)
                        .setMaxKeys(scale.keys())
                        .build());
        QuotaUsage usage = Poll.untilSuccess("the keys are counted", Calls.TIMEOUT, () -> {
            QuotaUsage current =
                    calls.call(EtcdMethods.QUOTAS_LIST, QuotaListResponse.class).getQuotas(0);
            assertThat(current.getCounting()).isFalse();
            return current;
        });
        assertThat(usage.getUsedKeys()).isEqualTo(scale.keys());
        calls.call(
                EtcdMethods.QUOTAS_REMOVE,
                QuotaRemoveRequest.newBuilder().setPrefix(Scale.FIRST_KEY).build());
        return scale.keys() + " keys counted";
    }

    String prefixUsage() {
        UsageRequest request = UsageRequest.newBuilder()
                .setPrefix(Scale.FIRST_KEY)
                .setLimit(1000)
                .build();
        UsageResponse usage = member.calls().call(EtcdMethods.QUOTAS_USAGE, request, UsageResponse.class);
        assertThat(usage.getTotal().getKeys()).isEqualTo(scale.keys());
        return scale.keys() + " keys scanned";
    }

    String clientLimit() {
        Calls calls = member.calls();
        LimitRule rule = LimitRule.newBuilder()
                .setClient("127.0.0.2")
                .setMaxReadsPerSecond(1)
                .build();
        calls.call(
                EtcdMethods.QUOTAS_SET_LIMIT,
                LimitSetRequest.newBuilder().setRule(rule).build());
        DeleteRangeResponse removed = calls.call(
                EtcdMethods.QUOTAS_REMOVE_LIMIT,
                LimitRemoveRequest.newBuilder().setClient(rule.getClient()).build(),
                DeleteRangeResponse.class);
        assertThat(removed.getDeleted()).isOne();
        return "one rule";
    }

    String describe() {
        Calls calls = member.calls();
        assertThat(calls.call(EtcdMethods.COSTS_LIST, CostListResponse.class).getMinutesList())
                .isNotEmpty();
        assertThat(calls.call(EtcdMethods.HEALTH_LIST, HealthListResponse.class).getStatusesMap())
                .isNotEmpty();
        try (ApiStream health = calls.open(EtcdMethods.HEALTH_WATCH, HealthCheckRequest.getDefaultInstance())) {
            assertServing(health.next(HealthCheckResponse.class));
        }
        for (EtcdMethods method : List.of(EtcdMethods.REFLECTION, EtcdMethods.REFLECTION_ALPHA)) {
            try (ApiStream services = calls.open(
                    method,
                    ServerReflectionRequest.newBuilder().setListServices("").build())) {
                assertThat(services.next(ServerReflectionResponse.class)
                                .getListServicesResponse()
                                .getServiceList())
                        .isNotEmpty();
            }
        }
        try (ApiStream recording = calls.open(EtcdMethods.RECORDER_RECORD, RecordRequest.getDefaultInstance())) {
            assertThat(recording.next(RecordResponse.class).getBeginRevision()).isPositive();
            calls.assertServing();
            assertThat(recording.next(RecordResponse.class).getRequestsList()).isNotEmpty();
        }
        return "costs, health, reflection, recorder";
    }

    String connections() {
        List<Calls> connections = new ArrayList<>();
        try {
            connect(member, scale.connections(), connections);
            member.calls().assertServing();
        } finally {
            connections.forEach(Calls::close);
        }
        return scale.connections() + " open connections";
    }

    /** Opens connections, and makes one call on each. */
    static void connect(MeasuredMember member, int count, List<Calls> connections) {
        for (int i = 0; i < count; i++) {
            connections.add(member.connect());
            assertServing(connections.getLast().call(EtcdMethods.HEALTH_CHECK, HealthCheckResponse.class));
        }
    }

    private static void assertServing(HealthCheckResponse response) {
        assertThat(response.getStatus()).isEqualTo(HealthCheckResponse.ServingStatus.SERVING);
    }
}
