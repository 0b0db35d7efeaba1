package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.mvcc.KeyValue;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.CompactionResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Simulates the workload of a Kubernetes control plane: apiserver storage calls, a lease, locks, and a watch of all
 * keys on each member.
 */
final class ControlPlane implements AutoCloseable {
    private static final int APISERVERS = 3;
    private static final int LOCK_HOLDERS = 2;
    private static final int KEPT_REVISIONS = 500;
    private static final int PAST_READS = 4;

    private final Members members;
    private final ElectionGaps gaps = new ElectionGaps("requests");
    private final Workers workers = new Workers();
    private final Workers watching = new Workers();
    private final List<Client> clients = new ArrayList<>();
    private final List<ApiserverWorkload> objects = new ArrayList<>();
    private final List<Watcher> watchers = new ArrayList<>();

    private long compacted;

    private ControlPlane(Members members) {
        this.members = members;
        workers.mayIdle(true);
    }

    static ControlPlane on(Members members, long seed) {
        ControlPlane plane = new ControlPlane(members);
        long before = members.get(0).revision();
        members.awaitRevision(before);
        Random seeds = new Random(seed);
        for (int i = 0; i < APISERVERS; i++) {
            ApiserverWorkload own = new ApiserverWorkload(plane.attempts(), "pods-" + i, new Random(seeds.nextLong()));
            plane.objects.add(own);
            plane.workers.begin("apiserver-" + i, own::step);
        }
        LeasedKey leased = new LeasedKey(plane.attempts());
        plane.workers.begin("leased", leased::step);
        AtomicInteger holders = new AtomicInteger();
        for (int i = 0; i < LOCK_HOLDERS; i++) {
            LockHolder holder = new LockHolder(plane.attempts(), holders);
            plane.workers.begin("lock-" + i, holder::step);
        }
        for (Member member : members.all()) {
            Watcher watcher = new Watcher(member, before);
            plane.watchers.add(watcher);
            plane.watching.begin("watch " + member, watcher::watch);
        }
        return plane;
    }

    private RequestSender attempts() {
        Client client = new Client(members, clients.size());
        clients.add(client);
        return new RequestSender(client, gaps);
    }

    /** Runs an action that stops the leader or transfers leadership, and waits until requests succeed again. */
    void elect(String cause, Runnable change) {
        gaps.begin(cause);
        change.run();
        gaps.markLeaderGone();
        gaps.awaitEnd();
    }

    void awaitRequests(int more) {
        long enough = gaps.count() + more;
        Eventually.until(more + " more requests; " + gaps.summary(), () -> {
            workers.hurry();
            check();
            return gaps.count() >= enough;
        });
    }

    private void check() {
        workers.check();
        watching.check();
    }

    /** Compacts old revisions that every watcher has already received. */
    void compact() {
        compact(members.leader(), KEPT_REVISIONS);
    }

    /** Compacts through a member, and keeps some of the revisions that every watcher has already received. */
    void compact(Member through, int kept) {
        long seen = watchers.stream().mapToLong(Watcher::last).min().orElseThrow();
        if (seen - kept > compacted) {
            compacted = seen - kept;
            CompactionRequest request =
                    CompactionRequest.newBuilder().setRevision(compacted).build();
            try (MemberClient client = through.client()) {
                client.api().call(EtcdMethods.KV_COMPACT, request, CompactionResponse.class);
                members.awaitRevision(client.revision());
            }
        }
    }

    /** Asserts that all members have the same keys and hash at some revisions from the compacted one on. */
    void requireEqualHistory() {
        long oldest = Math.max(1, compacted);
        long last = members.leader().revision();
        for (int i = 0; i < PAST_READS; i++) {
            long revision = oldest + (last - oldest) * i / PAST_READS;
            List<List<KeyValue>> keys = members.all().stream()
                    .map(member -> keysAt(member, revision))
                    .toList();
            assertThat(keys).as("keys at revision " + revision).containsOnly(keys.getFirst());
            members.requireEqualHashes(revision + 1);
        }
    }

    private static List<KeyValue> keysAt(Member member, long revision) {
        try (MemberClient client = member.client()) {
            return client.keysAt(revision);
        }
    }

    /**
     * Stops the clients. Verifies that requests failed only during elections, that every member has all acknowledged
     * writes, and that all watchers received the same events.
     */
    void verify() {
        workers.close();
        check();
        System.out.println(gaps.summary());
        gaps.verify();
        long end = members.leader().revision();
        members.requireEqualHashes(end);
        for (Watcher watcher : watchers) {
            Eventually.until("all events", () -> watcher.last() >= end);
            assertThat(watcher.events()).isEqualTo(watchers.getFirst().events());
        }
        for (Member member : members.all()) {
            try (MemberClient client = member.client()) {
                objects.forEach(own -> own.verify(client));
            }
        }
    }

    /** Closes the members before the watchers, because a watch ends only when its member stops. */
    @Override
    public void close() {
        workers.close();
        clients.forEach(Client::close);
        members.close();
        watching.close();
    }
}
