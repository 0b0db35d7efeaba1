package dev.quoin.tests.scale.limits;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseKeepAliveRequest;
import dev.quoin.protocol.rpc.LeaseKeepAliveResponse;
import dev.quoin.protocol.rpc.LeaseLeasesResponse;
import dev.quoin.protocol.rpc.LeaseRevokeRequest;
import dev.quoin.protocol.rpc.LeaseStatus;
import dev.quoin.protocol.rpc.LeaseTimeToLiveRequest;
import dev.quoin.protocol.rpc.LeaseTimeToLiveResponse;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.tests.harness.ApiStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** The steps for the Lease service. The leases have the IDs 1 to N, and do not expire during a run. */
record LeaseSteps(MeasuredMember member, Scale scale) {
    static final long TTL = Duration.ofDays(30).toSeconds();

    private static final long LEASE_WITH_KEYS = 1L << 40;
    private static final int STREAMS = 100;

    /** Grants the leases that are missing. */
    String fill() {
        BitSet present = listed();
        int[] missing = new int[scale.leases() - present.cardinality()];
        for (int i = 0, id = 0; i < missing.length; i++) {
            id = present.nextClearBit(id + 1);
            missing[i] = id;
        }
        member.calls().callAll(EtcdMethods.LEASE_GRANT, missing.length, 512, i -> grant(missing[i]));
        return missing.length + " leases granted";
    }

    static LeaseGrantRequest grant(long id) {
        return LeaseGrantRequest.newBuilder().setID(id).setTTL(TTL).build();
    }

    String list() {
        assertThat(listed().cardinality()).isEqualTo(scale.leases());
        return scale.leases() + " leases";
    }

    private BitSet listed() {
        BitSet ids = new BitSet();
        for (LeaseStatus lease : member.calls()
                .call(EtcdMethods.LEASE_LEASES, LeaseLeasesResponse.class)
                .getLeasesList()) {
            if (lease.getID() <= scale.leases()) {
                ids.set((int) lease.getID());
            }
        }
        return ids;
    }

    String renew() {
        int count = scale.leases() / 10;
        List<ApiStream> streams = new ArrayList<>();
        try {
            for (int i = 0; i < STREAMS; i++) {
                streams.add(member.calls().open(EtcdMethods.LEASE_KEEP_ALIVE));
            }
            for (int first = 1; first <= count; first += STREAMS) {
                for (int i = 0; i < STREAMS; i++) {
                    streams.get(i)
                            .send(LeaseKeepAliveRequest.newBuilder()
                                    .setID((long) first + i)
                                    .build());
                }
                for (ApiStream stream : streams) {
                    assertThat(stream.next(LeaseKeepAliveResponse.class).getTTL())
                            .isEqualTo(TTL);
                }
            }
        } finally {
            streams.forEach(ApiStream::close);
        }
        return count + " leases";
    }

    /** Attaches keys to one lease, lists them, and revokes the lease. */
    String attachAndRevoke() {
        Calls calls = member.calls();
        if (timeToLive(LEASE_WITH_KEYS, false).getTTL() < 0) {
            calls.call(EtcdMethods.LEASE_GRANT, grant(LEASE_WITH_KEYS));
        }
        KeySteps.putAll(
                calls,
                scale.tenth(),
                i -> PutRequest.newBuilder()
                        .setKey(Scale.bytes("/leased/" + i))
                        .setLease(LEASE_WITH_KEYS)
                        .build());
        assertThat(timeToLive(LEASE_WITH_KEYS, true).getKeysCount()).isEqualTo(scale.tenth());
        String outcome = calls.callLarge(
                EtcdMethods.LEASE_REVOKE,
                LeaseRevokeRequest.newBuilder().setID(LEASE_WITH_KEYS).build());
        assertThat(calls.count(RangeRequest.newBuilder()
                        .setKey(Scale.bytes("/leased/"))
                        .setRangeEnd(Scale.bytes("/leased0"))))
                .isZero();
        return scale.tenth() + " keys attached to one lease, listed and revoked" + outcome;
    }

    /** Checks that the leader times the last lease. */
    void assertTimed() {
        assertThat(timeToLive(scale.leases(), false).getTTL()).isPositive();
    }

    private LeaseTimeToLiveResponse timeToLive(long id, boolean keys) {
        return member.calls()
                .call(
                        EtcdMethods.LEASE_TIME_TO_LIVE,
                        LeaseTimeToLiveRequest.newBuilder()
                                .setID(id)
                                .setKeys(keys)
                                .build(),
                        LeaseTimeToLiveResponse.class);
    }
}
