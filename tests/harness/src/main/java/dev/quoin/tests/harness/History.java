package dev.quoin.tests.harness;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.mvcc.Event;
import dev.quoin.protocol.mvcc.KeyValue;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import dev.quoin.protocol.rpc.WatchResponse;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Records the puts that were sent and the revisions at which they were acknowledged. Verifies that a member's data
 * matches these records.
 */
public class History {

    private static final ByteString ALL = ByteString.copyFrom(new byte[1]);

    /** The number of retained revisions at which {@link #verifyRetained} reads all keys. */
    private static final int PAST_READS = 6;

    /** The last revision before this history starts. */
    private final long before;

    /** Maps the value of every sent put to its key. Values are unique. */
    private final Map<ByteString, ByteString> sent = new HashMap<>();

    /** Maps revisions to the values of acknowledged puts. */
    private final TreeMap<Long, ByteString> acknowledged = new TreeMap<>();

    /** Maps revisions to the values that the member reported after its last restart. */
    private final TreeMap<Long, ByteString> observed = new TreeMap<>();

    /** The events up to this revision can no longer be read. */
    private long compacted;

    /** Creates a history for an empty store. */
    public History() {
        this(1);
    }

    /**
     * Creates a history for a store that already has data.
     *
     * @param before the last revision to ignore
     */
    public History(long before) {
        this.before = before;
        this.compacted = before;
    }

    /** Records a put. Call this before sending it. */
    public synchronized void sent(ByteString key, ByteString value) {
        assertThat(sent.put(value, key)).as("every put has a unique value").isNull();
    }

    /** Records an acknowledgment, and fails if another put was acknowledged with the same revision. */
    public synchronized void acknowledged(long revision, ByteString value) {
        ByteString before = acknowledged.put(revision, value);
        if (before != null) {
            throw new AssertionError("revision " + revision + " was given to " + before.toStringUtf8() + " and to "
                    + value.toStringUtf8());
        }
    }

    /**
     * Returns a copy of this history as it is now. If the member's data is copied at the same time, the returned
     * history can verify that data.
     */
    public synchronized History soFar() {
        History copy = new History(before);
        copy.sent.putAll(sent);
        copy.acknowledged.putAll(acknowledged);
        return copy;
    }

    /** Returns a view that records sent puts but ignores their acknowledgments. */
    public History ignoringAcknowledgments() {
        History whole = this;
        return new History() {
            @Override
            public synchronized void sent(ByteString key, ByteString value) {
                whole.sent(key, value);
            }

            @Override
            public synchronized void acknowledged(long revision, ByteString value) {
                // Simulates a lost response.
            }
        };
    }

    public synchronized int acknowledgedCount() {
        return acknowledged.size();
    }

    /**
     * Reads the member's events, starting at the first unverified revision, and compares them with the recorded puts.
     *
     * @return how many of the puts that this call verified were stored but never acknowledged
     */
    public synchronized int verify(ApiClient client) {
        return verifyFrom(client, lastObserved() + 1);
    }

    private long lastObserved() {
        return observed.isEmpty() ? before : observed.lastKey();
    }

    /**
     * Reads the retained events again, and all keys at some retained revisions. Puts may be in flight.
     *
     * @return the last revision that was read, up to which the store may be {@linkplain #compacted compacted}
     */
    public synchronized long verifyRetained(ApiClient client) {
        readEvents(client, lastObserved() + 1, revision(client));
        long last = lastObserved();
        Map<Long, ByteString> first = new TreeMap<>(observed);
        observed.tailMap(compacted, false).clear();
        readEvents(client, compacted + 1, last);
        assertThat(observed.headMap(last, true)).as("history, read again").isEqualTo(first);
        for (int i = 0; i < PAST_READS; i++) {
            verifyKeys(client, compacted + (last - compacted) * i / PAST_READS);
        }
        return last;
    }

    /** Records a compaction of revisions that {@link #verifyRetained} has read. */
    public synchronized void compacted(long revision) {
        assertThat(revision).isBetween(compacted, lastObserved());
        compacted = revision;
    }

    /** Verifies the retained history again, and then the current state. */
    public synchronized void verifyAll(ApiClient client) {
        verify(client);
        Map<Long, ByteString> first = new TreeMap<>(observed);
        observed.tailMap(compacted, false).clear();
        verifyFrom(client, compacted + 1);
        requireObserved(acknowledged.headMap(compacted, true));
        assertThat(observed).as("history, read again").isEqualTo(first);
        verifyKeys(client, lastObserved());
    }

    private int verifyFrom(ApiClient client, long from) {
        long now = revision(client);
        readEvents(client, from, now);
        assertThat(lastObserved()).as("a put at every revision").isEqualTo(now);
        assertThat(observed.size()).as("one put at every revision").isEqualTo((int) (now - before));
        requireObserved(acknowledged.tailMap(from));
        assertThat(observed.values()).as("values of all applied puts").doesNotHaveDuplicates();
        return observed.tailMap(from).size() - acknowledged.tailMap(from).size();
    }

    private void requireObserved(Map<Long, ByteString> puts) {
        puts.forEach((revision, value) -> assertThat(observed.get(revision))
                .as("the put that was acknowledged at revision " + revision)
                .isEqualTo(value));
    }

    private void readEvents(ApiClient client, long from, long now) {
        if (from > now) {
            return;
        }
        try (ApiStream watch = client.open(EtcdMethods.WATCH)) {
            watch.send(WatchRequest.newBuilder()
                    .setCreateRequest(WatchCreateRequest.newBuilder()
                            .setKey(ALL)
                            .setRangeEnd(ALL)
                            .setStartRevision(from))
                    .build());
            while (observed.isEmpty() || observed.lastKey() < now) {
                watch.next(WatchResponse.class).getEventsList().forEach(this::note);
            }
        }
    }

    private void note(Event event) {
        KeyValue kv = event.getKv();
        assertThat(sent.get(kv.getValue()))
                .as("the key that " + kv.getValue().toStringUtf8() + " was put to")
                .isEqualTo(kv.getKey());
        assertThat(observed.put(kv.getModRevision(), kv.getValue()))
                .as("another put at revision " + kv.getModRevision())
                .isNull();
    }

    /** Verifies that the keys and values at a revision match the history. */
    private void verifyKeys(ApiClient client, long revision) {
        Map<ByteString, ByteString> expected = new HashMap<>();
        observed.headMap(revision, true).values().forEach(value -> expected.put(sent.get(value), value));
        Map<ByteString, ByteString> actual = new HashMap<>();
        all(client, RangeRequest.newBuilder().setRevision(revision).setMinModRevision(before + 1))
                .getKvsList()
                .forEach(kv -> actual.put(kv.getKey(), kv.getValue()));
        assertThat(actual).as("keys at revision " + revision).isEqualTo(expected);
    }

    private static long revision(ApiClient client) {
        return all(client, RangeRequest.newBuilder().setCountOnly(true))
                .getHeader()
                .getRevision();
    }

    private static RangeResponse all(ApiClient client, RangeRequest.Builder request) {
        return client.call(
                EtcdMethods.KV_RANGE, request.setKey(ALL).setRangeEnd(ALL).build(), RangeResponse.class);
    }
}
