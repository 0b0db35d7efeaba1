package dev.quoin.tests.simulator;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.quota.LimitRemoveRequest;
import dev.quoin.protocol.quota.LimitRule;
import dev.quoin.protocol.quota.LimitSetRequest;
import dev.quoin.protocol.quota.QuotaRemoveRequest;
import dev.quoin.protocol.quota.QuotaRule;
import dev.quoin.protocol.quota.UsageRequest;
import dev.quoin.protocol.reflection.ServerReflectionRequest;
import dev.quoin.protocol.rpc.AlarmMember;
import dev.quoin.protocol.rpc.AlarmRequest;
import dev.quoin.protocol.rpc.AlarmType;
import dev.quoin.protocol.rpc.DowngradeRequest;
import dev.quoin.protocol.rpc.SnapshotRequest;
import dev.quoin.protocol.rpc.SnapshotResponse;
import java.util.ArrayList;
import java.util.List;

/** An operator who saves snapshots, inspects members, and manages alarms and prefix quotas. */
final class MaintenanceClient extends Client {
    /** The member ID in the alarms that this client raises. No member has it. */
    static final long ALARM_OWNER = 1;

    MaintenanceClient(World world) {
        super(world, "maint");
    }

    @Override
    long maxPauseMillis() {
        return 300;
    }

    /** Several of the streams never end by themselves. */
    @Override
    boolean isImpatient() {
        return true;
    }

    @Override
    void next() {
        forgetMember();
        ClusterMember member = member();
        List<AlarmMember> alarms = world.checks.ledger.store().alarms();
        int dice = random.nextInt(12);
        if (member == null) {
            scheduleNext();
        } else if (!alarms.isEmpty() && dice < 8) {
            send(member, EtcdMethods.MAINTENANCE_ALARM, disarm(alarms.get(random.nextInt(alarms.size()))));
        } else if (dice < 4 && world.has(Feature.QUOTAS)) {
            restrict(member);
        } else if (dice == 11 || dice > 8 && world.awaitsDisaster()) {
            saveSnapshot(member);
        } else {
            inspect(member);
        }
    }

    static AlarmRequest.Builder raise(AlarmType type) {
        return AlarmRequest.newBuilder()
                .setAction(AlarmRequest.AlarmAction.ACTIVATE)
                .setMemberID(ALARM_OWNER)
                .setAlarm(type);
    }

    static AlarmRequest.Builder disarm(AlarmMember alarm) {
        return AlarmRequest.newBuilder()
                .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                .setMemberID(alarm.getMemberID())
                .setAlarm(alarm.getAlarm());
    }

    private void restrict(ClusterMember member) {
        ByteString prefix = ByteString.copyFromUtf8(oneOf("k", "kb", "m"));
        switch (random.nextInt(5)) {
            case 0 -> send(member, EtcdMethods.MAINTENANCE_ALARM, raise(oneOf(AlarmType.NOSPACE, AlarmType.CORRUPT)));
            case 1 ->
                send(
                        member,
                        EtcdMethods.QUOTAS_REMOVE,
                        QuotaRemoveRequest.newBuilder().setPrefix(prefix));
            case 2 -> limitClient(member);
            default ->
                send(
                        member,
                        EtcdMethods.QUOTAS_SET,
                        QuotaRule.newBuilder()
                                .setPrefix(prefix)
                                .setMaxKeys(random.nextInt(KeyClient.KEYS))
                                .setMaxBytes(oneOf(0, 500, 5000))
                                .setMaxWritesPerSecond(oneOf(0, 0, 50)));
        }
    }

    /** Changes the limit of an address that no client has, because the checks expect every client to progress. */
    private void limitClient(ClusterMember member) {
        String address = "192.0.2.1";
        if (random.nextBoolean()) {
            send(
                    member,
                    EtcdMethods.QUOTAS_REMOVE_LIMIT,
                    LimitRemoveRequest.newBuilder().setClient(address));
        } else {
            LimitRule.Builder rule = LimitRule.newBuilder().setClient(address).setMaxReadsPerSecond(oneOf(1, 50));
            send(
                    member,
                    EtcdMethods.QUOTAS_SET_LIMIT,
                    LimitSetRequest.newBuilder().setRule(rule));
        }
    }

    private void saveSnapshot(ClusterMember member) {
        List<ByteString> parts = new ArrayList<>();
        send(
                member,
                EtcdMethods.MAINTENANCE_SNAPSHOT,
                SnapshotRequest.getDefaultInstance(),
                message -> parts.add(
                        Reply.parse(SnapshotResponse.parser(), message).getBlob()),
                reply -> {
                    if (reply.isOk()) {
                        world.savedSnapshot = ByteString.copyFrom(parts);
                    }
                });
    }

    private void inspect(ClusterMember member) {
        EtcdMethods method = oneOf(
                EtcdMethods.MAINTENANCE_STATUS,
                EtcdMethods.MAINTENANCE_ALARM,
                EtcdMethods.MAINTENANCE_DEFRAGMENT,
                EtcdMethods.MAINTENANCE_HASH,
                EtcdMethods.MAINTENANCE_DOWNGRADE,
                EtcdMethods.QUOTAS_LIST,
                EtcdMethods.QUOTAS_USAGE,
                EtcdMethods.WATCHERS_LIST,
                EtcdMethods.COSTS_LIST,
                EtcdMethods.CHECKS_LIST,
                EtcdMethods.RECORDER_RECORD,
                EtcdMethods.HEALTH_CHECK,
                EtcdMethods.HEALTH_LIST,
                EtcdMethods.HEALTH_WATCH,
                EtcdMethods.REFLECTION,
                EtcdMethods.REFLECTION_ALPHA);
        Message.Builder request = method.request().toBuilder();
        if (request instanceof DowngradeRequest.Builder downgrade) {
            downgrade.setActionValue(random.nextInt(3)).setVersion("3.6");
        } else if (request instanceof ServerReflectionRequest.Builder reflection) {
            reflection.setListServices("");
        } else if (request instanceof UsageRequest.Builder usage) {
            usage.setLimit(10);
        }
        send(member, method, request);
    }
}
