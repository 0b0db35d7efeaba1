package dev.quoin.tests.compat.differential;

import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseKeepAliveRequest;
import dev.quoin.protocol.rpc.LeaseLeasesRequest;
import dev.quoin.protocol.rpc.LeaseRevokeRequest;
import dev.quoin.protocol.rpc.LeaseTimeToLiveRequest;

/**
 * Generates lease requests. A server lists leases in order of their remaining time. To keep that order the same on both
 * servers, the TTLs of long-lived leases are far apart.
 */
final class LeaseRequests {

    private static final long ENDS_SOON = 90;
    private static final long BASE = 10_000;

    private final RandomValues dice;

    LeaseRequests(RandomValues dice) {
        this.dice = dice;
    }

    Step next(long head) {
        long id = dice.lease();
        return switch (dice.below(14)) {
            case 0, 1, 2, 3 -> Step.call(EtcdMethods.LEASE_GRANT, grant(id, ttl(id)), head);
            case 4, 5, 6 ->
                Step.call(
                        EtcdMethods.LEASE_REVOKE,
                        LeaseRevokeRequest.newBuilder().setID(id).build(),
                        head);
            case 7, 8, 9 ->
                Step.call(
                        EtcdMethods.LEASE_TIME_TO_LIVE,
                        LeaseTimeToLiveRequest.newBuilder()
                                .setID(id)
                                .setKeys(dice.coin())
                                .build(),
                        head);
            case 10 -> Step.call(EtcdMethods.LEASE_LEASES, LeaseLeasesRequest.getDefaultInstance(), head);
            case 11, 12 ->
                Step.of(
                        Step.Kind.KEEP_ALIVE,
                        EtcdMethods.LEASE_KEEP_ALIVE,
                        LeaseKeepAliveRequest.newBuilder().setID(id).build(),
                        head);
            default -> Step.of(Step.Kind.NAMELESS_LEASE, EtcdMethods.LEASE_GRANT, grant(0, anyTtl(1)), head);
        };
    }

    /** Returns a step that grants a lease and waits for it to expire. */
    Step ending(long head) {
        return Step.of(Step.Kind.LEASE_ENDS, EtcdMethods.LEASE_GRANT, grant(ENDS_SOON, 1), head);
    }

    /**
     * Returns a TTL long enough that the lease does not expire during the test. If the lease did expire, it would
     * expire at a different time on each server.
     */
    private long ttl(long id) {
        long any = anyTtl(id);
        return any <= 0 ? BASE : any;
    }

    private long anyTtl(long id) {
        return dice.chance(20) ? dice.one(0L, -1L, Long.MAX_VALUE, 9_000_000_001L) : BASE + (id & 0xFF) * 1000;
    }

    private static LeaseGrantRequest grant(long id, long ttl) {
        return LeaseGrantRequest.newBuilder().setID(id).setTTL(ttl).build();
    }
}
