package dev.quoin.tests.torture.traffic;

import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseGrantResponse;
import dev.quoin.protocol.rpc.LeaseKeepAliveRequest;
import dev.quoin.protocol.rpc.LeaseKeepAliveResponse;
import dev.quoin.protocol.rpc.LeaseLeasesRequest;
import dev.quoin.protocol.rpc.LeaseLeasesResponse;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.torture.cluster.Incarnation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;

/** Lists many leases while they are being renewed. The leases have no keys, and later expire together. */
final class LeaseLists {
    private static final Duration TTL = Duration.ofSeconds(90);
    private static final int LISTS = 20;
    private static final int RENEWALS_IN_FLIGHT = 200;

    /** Renewals get a new connection in each round, so that they do not always share a thread with the lists. */
    private static final int ROUNDS = 3;

    private final Session session;
    private final List<Long> leases = new ArrayList<>();
    private final long earliestEnd;

    private LeaseLists(Session session) {
        this.session = session;
        this.earliestEnd = session.journal.now() + TTL.toNanos();
    }

    static void run(Session session, int count) {
        LeaseLists lists = new LeaseLists(session);
        while (lists.leases.size() < count && session.journal.now() < lists.earliestEnd - TTL.toNanos() / 2) {
            session.attempt(lists::grant);
        }
        for (int i = 0; i < ROUNDS && !lists.leases.isEmpty(); i++) {
            session.attempt(lists::renewAndList);
        }
    }

    private void grant() {
        LeaseGrantRequest request =
                LeaseGrantRequest.newBuilder().setTTL(TTL.toSeconds()).build();
        leases.add(session.call(EtcdMethods.LEASE_GRANT, request, LeaseGrantResponse.class)
                .getID());
    }

    private void renewAndList() {
        Incarnation process = session.process();
        // As in etcd, the list comes from the member's local state, so wait until that state has all grants.
        session.range(process, Requests.range(Requests.single(Keys.PREFIX)).build());
        AtomicBoolean listing = new AtomicBoolean(true);
        CompletableFuture<Void> renewals = session.journal.fork("renew leases", () -> renew(process, listing));
        try {
            for (int i = 0; i < LISTS; i++) {
                list(process);
            }
        } finally {
            listing.set(false);
            renewals.join();
        }
    }

    private void renew(Incarnation process, AtomicBoolean listing) {
        EtcdMethods method = EtcdMethods.LEASE_KEEP_ALIVE;
        try (ApiClient connection = process.connect();
                CheckedStream stream =
                        new CheckedStream(process, method, () -> process.open(method, connection), session.journal)) {
            for (int sent = 1; listing.get(); sent++) {
                long id = leases.get(ThreadLocalRandom.current().nextInt(leases.size()));
                stream.send(LeaseKeepAliveRequest.newBuilder().setID(id).build());
                if (sent > RENEWALS_IN_FLIGHT) {
                    stream.next(LeaseKeepAliveResponse.class);
                    session.journal.count("succeeded " + method, 1);
                }
            }
        } catch (CallFailed e) {
            // The lists continue without renewals.
        }
    }

    private void list(Incarnation process) {
        Set<Long> missing = new HashSet<>(leases);
        session.call(
                        process,
                        EtcdMethods.LEASE_LEASES,
                        LeaseLeasesRequest.getDefaultInstance(),
                        LeaseLeasesResponse.class)
                .getLeasesList()
                .forEach(lease -> missing.remove(lease.getID()));
        session.journal.require(
                missing.isEmpty() || session.journal.now() >= earliestEnd,
                () -> "the lease list of " + process + " lacks " + missing);
    }
}
