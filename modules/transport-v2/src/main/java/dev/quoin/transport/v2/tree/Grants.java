package dev.quoin.transport.v2.tree;

import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseGrantResponse;
import dev.quoin.transport.v2.api.Api;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Grants the leases of one request, and reuses them when the request is retried. */
final class Grants {
    private final Api api;
    private final Map<String, Lease> descendants = new HashMap<>();
    private @Nullable Lease requested;

    Grants(Api api) {
        this.api = api;
    }

    /** Returns a lease for the request's TTL, which the member may raise to its minimum. */
    Lease forRequest(long seconds) {
        if (requested == null) {
            requested = grant(seconds);
        }
        return requested;
    }

    /** Returns a lease for the rest of a node's TTL. Siblings share no lease, so that each expiry is one event. */
    Lease forRestOf(Node node) {
        long expires = node.entry().expires();
        Lease lease = descendants.get(node.path());
        if (lease == null || lease.expires() != expires) {
            long seconds = Math.ceilDiv(expires - System.currentTimeMillis(), 1000);
            lease = new Lease(grant(Math.max(1, seconds)).id(), expires);
            descendants.put(node.path(), lease);
        }
        return lease;
    }

    private Lease grant(long seconds) {
        long now = System.currentTimeMillis();
        LeaseGrantRequest request =
                LeaseGrantRequest.newBuilder().setTTL(seconds).build();
        LeaseGrantResponse lease = api.call(EtcdMethods.LEASE_GRANT, request, LeaseGrantResponse.class);
        return new Lease(lease.getID(), now + TimeUnit.SECONDS.toMillis(lease.getTTL()));
    }
}
