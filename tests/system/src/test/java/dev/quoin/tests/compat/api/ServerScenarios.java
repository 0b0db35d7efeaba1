package dev.quoin.tests.compat.api;

import static dev.quoin.protocol.method.EtcdMethods.*;
import static dev.quoin.tests.compat.api.RangeScenarios.delete;
import static dev.quoin.tests.compat.api.RangeScenarios.prefix;
import static dev.quoin.tests.compat.api.RangeScenarios.put;
import static dev.quoin.tests.compat.api.RangeScenarios.range;

import dev.quoin.protocol.health.HealthCheckRequest;
import dev.quoin.protocol.rpc.AlarmRequest;
import dev.quoin.protocol.rpc.AlarmType;
import dev.quoin.protocol.rpc.DowngradeRequest;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseLeasesRequest;
import dev.quoin.protocol.rpc.LeaseRevokeRequest;
import dev.quoin.protocol.rpc.LeaseTimeToLiveRequest;
import dev.quoin.protocol.rpc.MemberListRequest;
import dev.quoin.protocol.rpc.StatusRequest;
import java.util.List;

/** Scenarios for leases, membership and maintenance. */
final class ServerScenarios {

    private ServerScenarios() {}

    static List<Scenario> all() {
        return List.of(
                new Scenario("status", 7, talk -> talk.call(MAINTENANCE_STATUS, StatusRequest.getDefaultInstance())),
                new Scenario("members", ServerScenarios::members),
                new Scenario("health", ServerScenarios::health),
                new Scenario("leases", ServerScenarios::leases),
                new Scenario("keys of leases", ServerScenarios::leasedKeys),
                new Scenario("alarms", ServerScenarios::alarms),
                new Scenario("downgrades that etcd refuses too", 7, ServerScenarios::downgrades),
                new Scenario("alarms in the status", 7, ServerScenarios::alarmsInStatus),
                new Scenario("alarms that nobody knows", 7, ServerScenarios::unknownAlarms));
    }

    private static void members(Conversation talk) {
        talk.call(MEMBER_LIST, MemberListRequest.getDefaultInstance());
        talk.call(MEMBER_LIST, MemberListRequest.newBuilder().setLinearizable(true));
    }

    private static void health(Conversation talk) {
        talk.call(HEALTH_CHECK, HealthCheckRequest.getDefaultInstance());
        talk.call(HEALTH_CHECK, HealthCheckRequest.newBuilder().setService("nosuch"));
    }

    private static void downgrades(Conversation talk) {
        for (String version : List.of("", "x", "3.1", "4.0", "3.1.2")) {
            talk.call(MAINTENANCE_DOWNGRADE, DowngradeRequest.newBuilder().setVersion(version));
            talk.call(
                    MAINTENANCE_DOWNGRADE,
                    DowngradeRequest.newBuilder()
                            .setAction(DowngradeRequest.DowngradeAction.ENABLE)
                            .setVersion(version));
        }
        talk.call(
                MAINTENANCE_DOWNGRADE,
                DowngradeRequest.newBuilder().setAction(DowngradeRequest.DowngradeAction.CANCEL));
    }

    private static void leases(Conversation talk) {
        talk.call(LEASE_GRANT, LeaseGrantRequest.newBuilder().setID(11).setTTL(900));
        talk.call(LEASE_GRANT, LeaseGrantRequest.newBuilder().setID(11).setTTL(900));
        talk.call(LEASE_GRANT, LeaseGrantRequest.newBuilder().setID(12).setTTL(700));
        talk.call(LEASE_GRANT, LeaseGrantRequest.newBuilder().setID(-13).setTTL(800));
        talk.call(LEASE_GRANT, LeaseGrantRequest.newBuilder().setID(14).setTTL(9_000_000_001L));
        talk.call(LEASE_GRANT, LeaseGrantRequest.newBuilder().setID(15).setTTL(9_000_000_000L));
        talk.call(LEASE_GRANT, LeaseGrantRequest.newBuilder().setID(16).setTTL(0));
        talk.call(LEASE_REVOKE, LeaseRevokeRequest.newBuilder().setID(16));
        talk.call(LEASE_GRANT, LeaseGrantRequest.newBuilder().setID(17).setTTL(-100));
        talk.call(LEASE_REVOKE, LeaseRevokeRequest.newBuilder().setID(17));
        talk.call(LEASE_LEASES, LeaseLeasesRequest.getDefaultInstance());
        talk.call(LEASE_TIME_TO_LIVE, LeaseTimeToLiveRequest.newBuilder().setID(12));
        talk.call(
                LEASE_TIME_TO_LIVE,
                LeaseTimeToLiveRequest.newBuilder().setID(12).setKeys(true));
        talk.call(LEASE_TIME_TO_LIVE, LeaseTimeToLiveRequest.newBuilder().setID(999));
        talk.keepAlive(12, 999, 11, 0, 12);
        talk.call(LEASE_REVOKE, LeaseRevokeRequest.newBuilder().setID(12));
        talk.call(LEASE_REVOKE, LeaseRevokeRequest.newBuilder().setID(12));
        talk.call(LEASE_REVOKE, LeaseRevokeRequest.newBuilder().setID(0));
        talk.call(LEASE_REVOKE, LeaseRevokeRequest.newBuilder().setID(-13));
        talk.call(LEASE_REVOKE, LeaseRevokeRequest.newBuilder().setID(15));
        talk.call(LEASE_LEASES, LeaseLeasesRequest.getDefaultInstance());
    }

    private static void leasedKeys(Conversation talk) {
        talk.call(LEASE_GRANT, LeaseGrantRequest.newBuilder().setID(21).setTTL(600));
        talk.call(LEASE_GRANT, LeaseGrantRequest.newBuilder().setID(22).setTTL(600));
        talk.call(KV_PUT, put("leased/a", "1").setLease(21));
        talk.call(KV_PUT, put("leased/a", "2").setLease(22).setPrevKv(true));
        talk.call(
                LEASE_TIME_TO_LIVE,
                LeaseTimeToLiveRequest.newBuilder().setID(21).setKeys(true));
        talk.call(
                LEASE_TIME_TO_LIVE,
                LeaseTimeToLiveRequest.newBuilder().setID(22).setKeys(true));
        talk.call(KV_PUT, put("leased/a", "3").setIgnoreLease(true).setPrevKv(true));
        talk.call(KV_PUT, put("leased/b", "1").setLease(21));
        talk.call(KV_PUT, put("leased/b", "2"));
        talk.call(KV_PUT, put("leased/c", "1").setLease(21));
        talk.call(KV_DELETE_RANGE, delete("leased/c"));
        talk.call(
                LEASE_TIME_TO_LIVE,
                LeaseTimeToLiveRequest.newBuilder().setID(21).setKeys(true));
        talk.call(KV_PUT, put("leased/d", "1").setLease(22));
        talk.call(LEASE_REVOKE, LeaseRevokeRequest.newBuilder().setID(22));
        talk.call(KV_RANGE, prefix("leased/"));
        talk.call(LEASE_REVOKE, LeaseRevokeRequest.newBuilder().setID(21));
        talk.call(KV_RANGE, prefix("leased/"));
    }

    private static void alarms(Conversation talk) {
        AlarmRequest.Builder space = AlarmRequest.newBuilder().setAlarm(AlarmType.NOSPACE);
        talk.call(MAINTENANCE_ALARM, AlarmRequest.newBuilder());
        talk.call(
                MAINTENANCE_ALARM,
                space.setAction(AlarmRequest.AlarmAction.ACTIVATE).setMemberID(42));
        talk.call(MAINTENANCE_ALARM, AlarmRequest.newBuilder());
        talk.call(KV_PUT, put("alarmed", "1"));
        talk.call(KV_RANGE, range("alarmed"));
        talk.call(KV_DELETE_RANGE, delete("alarmed"));
        talk.call(LEASE_GRANT, LeaseGrantRequest.newBuilder().setID(31).setTTL(60));
        talk.call(MAINTENANCE_ALARM, space.setAction(AlarmRequest.AlarmAction.DEACTIVATE));
        talk.call(MAINTENANCE_ALARM, space);
        talk.call(KV_PUT, put("alarmed", "1"));
    }

    /** The alarm text differs in etcd 3.5. */
    private static void alarmsInStatus(Conversation talk) {
        AlarmRequest.Builder space =
                AlarmRequest.newBuilder().setAlarm(AlarmType.NOSPACE).setMemberID(43);
        talk.call(MAINTENANCE_ALARM, space.setAction(AlarmRequest.AlarmAction.ACTIVATE));
        talk.call(MAINTENANCE_STATUS, StatusRequest.getDefaultInstance());
        talk.call(MAINTENANCE_ALARM, space.setAction(AlarmRequest.AlarmAction.DEACTIVATE));
    }

    /** A newer client may send unknown alarm types. They are stored and listed by number. */
    private static void unknownAlarms(Conversation talk) {
        AlarmRequest.Builder unknown =
                AlarmRequest.newBuilder().setAlarmValue(9).setMemberID(44);
        talk.call(MAINTENANCE_ALARM, unknown);
        talk.call(MAINTENANCE_ALARM, unknown.setAction(AlarmRequest.AlarmAction.ACTIVATE));
        talk.call(MAINTENANCE_ALARM, AlarmRequest.newBuilder());
        talk.call(MAINTENANCE_STATUS, StatusRequest.getDefaultInstance());
        talk.call(KV_PUT, put("alarmed", "1"));
        talk.call(MAINTENANCE_ALARM, unknown.setAction(AlarmRequest.AlarmAction.DEACTIVATE));
        talk.call(MAINTENANCE_ALARM, AlarmRequest.newBuilder());
    }
}
