package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.tests.harness.History;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Runs several writers and one reader against a cluster. One writer increments a counter, and the reader reads that
 * counter to check linearizability.
 *
 * <p>Each client has one request in flight and sends requests only to available members. A failed request therefore
 * always points to a problem in the cluster.
 */
final class Load implements AutoCloseable {
    private static final int WRITERS = 4;
    private static final int KEYS = 500;
    private static final String COUNTER = "counter";

    /** Makes a value large enough for the log and the peer connections to compress it. */
    private static final String PADDING = " padding".repeat(70);

    private static final int PADDED_EVERY = 8;

    private final Members members;
    private final History history;
    private final ElectionGaps puts = new ElectionGaps("puts");
    private final ElectionGaps reads = new ElectionGaps("linearizable reads");
    private final AtomicLong counted = new AtomicLong();
    private final Workers workers = new Workers();
    private final List<Client> clients = new ArrayList<>();

    /** The last counter value sent. Owned by the counter thread. */
    private long sent;

    /** The last counter value read. Owned by the reader thread. */
    private long seen;

    private Load(Members members, long before) {
        this.members = members;
        this.history = new History(before);
        workers.mayIdle(true);
    }

    static Load on(Members members) {
        return on(members, 1);
    }

    /**
     * Starts the load.
     *
     * @param before the last revision written before this load
     */
    static Load on(Members members, long before) {
        Load load = new Load(members, before);
        for (int i = 0; i < WRITERS; i++) {
            String name = "w" + i;
            Client client = load.client(i);
            AtomicLong number = new AtomicLong();
            load.workers.begin(name, () -> load.put(client, name, number.incrementAndGet()));
        }
        Client counter = load.client(1);
        Client reader = load.client(2);
        load.workers.begin("counter", () -> load.count(counter));
        load.workers.begin("reader", () -> load.read(reader));
        try {
            load.awaitPuts(WRITERS);
        } catch (RuntimeException | Error e) {
            load.close();
            throw e;
        }
        return load;
    }

    /** Keeps the load at full speed, even with {@code -Dquoin.cluster.idle}. */
    Load withoutIdling() {
        workers.mayIdle(false);
        return this;
    }

    private Client client(int first) {
        Client client = new Client(members, first);
        clients.add(client);
        return client;
    }

    private void put(Client client, String name, long number) {
        String key = "key/" + name + "/" + number % KEYS;
        String value = name + "/" + number + (number % PADDED_EVERY == 0 ? PADDING : "");
        put(client, ByteString.copyFromUtf8(key), ByteString.copyFromUtf8(value), MemberClient::put);
    }

    /**
     * Increments the counter with a conditional put. A put that timed out may still be applied later, and the condition
     * keeps such a put from lowering the counter.
     */
    private void count(Client client) {
        long number = ++sent;
        ByteString value = ByteString.copyFromUtf8(COUNTER + "/%012d".formatted(number));
        if (put(
                client,
                ByteString.copyFromUtf8(COUNTER),
                value,
                number == 1 ? MemberClient::put : MemberClient::raise)) {
            counted.set(number);
        }
    }

    private interface Put {
        long to(MemberClient member, ByteString key, ByteString value);
    }

    private boolean put(Client client, ByteString key, ByteString value, Put put) {
        Member member = client.nextMember();
        history.sent(key, value);
        long begun = System.nanoTime();
        try {
            history.acknowledged(put.to(client.to(member), key, value), value);
            puts.succeeded(begun);
            return true;
        } catch (StatusRuntimeException e) {
            failed(puts, client, member, e, begun);
            return false;
        }
    }

    /** Checks that a read is at least as new as every write acknowledged before the read began. */
    private void read(Client client) {
        Member member = client.nextMember();
        long min = counted.get();
        long begun = System.nanoTime();
        try {
            String value = client.to(member).get(COUNTER, false);
            reads.succeeded(begun);
            long number = value.isEmpty() ? 0 : Long.parseLong(value.substring(COUNTER.length() + 1));
            assertThat(number).as("counter read from " + member).isGreaterThanOrEqualTo(Math.max(min, seen));
            seen = number;
        } catch (StatusRuntimeException e) {
            failed(reads, client, member, e, begun);
        }
    }

    /** Records a failure, unless the test took the member down during the request. */
    private static void failed(
            ElectionGaps gaps, Client client, Member member, StatusRuntimeException error, long begun) {
        client.disconnect(member);
        if (member.isUpSince(begun)) {
            gaps.failed(member.name(), MemberClient.describe(error), begun);
        }
    }

    /**
     * Opens an election gap, a period in which requests may fail. Call this just before removing the leader, and call
     * {@link #awaitGapEnd} afterwards.
     */
    void gap(String cause) {
        puts.begin(cause);
        reads.begin(cause);
    }

    /** Returns the longest time without an acknowledged put since the last {@link #gap}. */
    Duration longestPause() {
        return puts.longestPause();
    }

    /** Waits until puts and reads resume after the leader is gone, and returns the duration of the gap for puts. */
    Duration awaitGapEnd() {
        puts.markLeaderGone();
        reads.markLeaderGone();
        Duration gap = puts.awaitEnd();
        reads.awaitEnd();
        return gap;
    }

    /** Tolerates failures from the given time until now, for example because of an unplanned election. */
    void tolerate(String cause, long from) {
        puts.tolerate(cause, from);
        reads.tolerate(cause, from);
    }

    /** Waits until the given number of additional puts is acknowledged. */
    void awaitPuts(int more) {
        int before = history.acknowledgedCount();
        Eventually.until(more + " more puts; " + puts.summary(), () -> {
            workers.hurry();
            workers.check();
            return history.acknowledgedCount() >= before + more;
        });
    }

    /** Verifies a member's reads and watches of past revisions, while the load continues. */
    void verifyRetained(Member member) {
        try (MemberClient client = member.client()) {
            history.verifyRetained(client.api());
        }
    }

    /** Verifies a member's history, and compacts all but the given number of revisions through that member. */
    void compact(Member member, int kept) {
        try (MemberClient client = member.client()) {
            long revision = history.verifyRetained(client.api()) - kept;
            history.compacted(revision);
            client.compact(revision);
        }
    }

    /** Stops the clients. */
    @Override
    public void close() {
        workers.close();
        clients.forEach(Client::close);
        clients.clear();
    }

    /**
     * Stops the clients. Verifies that requests failed only during election gaps, and that every available member has
     * all acknowledged writes.
     */
    void verify() {
        close();
        workers.check();
        System.out.println(puts.summary());
        System.out.println(reads.summary());

        Member any = members.up().getFirst();
        try (MemberClient client = any.client()) {
            history.verifyAll(client.api());
            // A linearizable read ensures that the member has applied the latest revision.
            client.count("key/", false);
            members.requireEqualHashes(client.revision());
        }
        // Check these last, so that a failed request cannot hide a lost write.
        puts.verify();
        reads.verify();
    }
}
