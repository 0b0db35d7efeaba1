package dev.quoin.core.watch;

import static dev.quoin.core.watch.WatchFixture.cancelRequest;
import static dev.quoin.core.watch.WatchFixture.events;
import static dev.quoin.core.watch.WatchFixture.everything;
import static dev.quoin.core.watch.WatchFixture.key;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.store.KeyRange;
import dev.quoin.protocol.rpc.WatchResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests revisions that are too large for memory. Such a revision must be read from the store, and must be sent to each
 * watcher as fast as that watcher reads it.
 */
class WatchLargeRevisionTest {
    private static final int KEYS = 2000;
    private static final String VALUE = "v".repeat(300);
    private static final int PAGE_BYTES = 64 << 10;

    /** Deleting this fixture's keys produces about 650 KB of events, including previous values. */
    private final WatchFixture fixture = filled(1200 << 10);

    private static WatchFixture filled(long heapBytes) {
        WatchFixture fixture = new WatchFixture(limits(heapBytes), 10_000);
        fixture.apply(txn -> IntStream.range(0, KEYS).forEach(i -> WatchFixture.put(txn, name(i), VALUE)));
        return fixture;
    }

    private static WatchLimits limits(long heapBytes) {
        WatchLimits usual = WatchLimits.of(0, heapBytes);
        return new WatchLimits(
                usual.progressInterval(),
                usual.maxStreams(),
                usual.maxWatchesPerStream(),
                usual.maxWatches(),
                PAGE_BYTES,
                PAGE_BYTES,
                usual.maxResponseBytes(),
                usual.ringRevisions(),
                usual.ringBytes(),
                usual.catchUpRevisions(),
                usual.catchUpBytes(),
                usual.catchUpWatches(),
                usual.feedBatches(),
                usual.feedBytes());
    }

    private static String name(int number) {
        return "k%04d".formatted(number);
    }

    private static void deleteAll(WatchFixture fixture) {
        fixture.apply(txn -> txn.delete(new KeyRange(new byte[] {0}, null, false), record -> {}));
    }

    private static List<String> deletions() {
        return IntStream.range(0, KEYS)
                .mapToObj(i -> "3 delete " + name(i) + " (before " + VALUE + ")")
                .toList();
    }

    /** Lets a slow client read until the server sends nothing more. */
    private List<WatchResponse> readAll(TestCall stream) {
        List<WatchResponse> responses = new ArrayList<>(fixture.responses(stream));
        while (!stream.isReady()) {
            stream.clientReads();
            responses.addAll(fixture.responses(stream));
        }
        return responses;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void streamsOneResponseWithBoundedMemory(boolean withPreview) {
        TestCall stream = fixture.stream();
        if (withPreview) {
            stream.takePreviews();
        }
        fixture.create(stream, everything().setPrevKv(true));
        stream.slowDown(1);
        deleteAll(fixture);
        fixture.put("later", "1");
        List<WatchResponse> responses = readAll(stream);
        assertThat(responses).hasSize(2);
        assertThat(responses.getFirst().getHeader().getRevision()).isEqualTo(3);
        assertThat(events(responses.subList(0, 1))).isEqualTo(deletions());
        assertThat(events(responses.subList(1, 2))).containsExactly("4 put later=1");
        assertThat(stream.maxUnread()).isLessThan(PAGE_BYTES + 100);
        assertThat(fixture.hub.stats().slowWatches()).isZero();
    }

    @Test
    void sendsNothingElseBetweenFragments() {
        TestCall stream = fixture.stream();
        fixture.create(stream, everything().setPrevKv(true).setFragment(true).setWatchId(1));
        fixture.create(stream, key("later").setWatchId(2));
        fixture.create(stream, key("never").setWatchId(3));
        stream.slowDown(1);
        deleteAll(fixture);
        fixture.settle();
        stream.clientSends(cancelRequest(3));
        fixture.put("later", "1");
        List<WatchResponse> responses = readAll(stream);
        int fragments =
                (int) responses.stream().takeWhile(WatchResponse::getFragment).count();
        assertThat(fragments).isGreaterThan(5);
        assertThat(responses.subList(0, fragments + 1)).allSatisfy(response -> {
            assertThat(response.getWatchId()).isEqualTo(1);
            assertThat(response.getSerializedSize()).isLessThan(PAGE_BYTES);
        });
        assertThat(events(responses.subList(0, fragments + 1))).isEqualTo(deletions());
        assertThat(responses.subList(fragments + 1, responses.size()))
                .extracting(WatchResponse::getWatchId)
                .containsExactlyInAnyOrder(1L, 2L, 3L);
    }

    @Test
    void stalledClientDelaysNoOtherStream() {
        TestCall stalled = fixture.stream();
        fixture.create(stalled, everything().setPrevKv(true));
        stalled.slowDown(1);
        TestCall narrow = fixture.stream();
        fixture.create(narrow, key(name(7)));
        deleteAll(fixture);
        fixture.put(name(7), "again");
        assertThat(events(fixture.responses(narrow))).containsExactly("3 delete k0007", "4 put k0007=again");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void compactionsDuringResponseLoseNoEvent(boolean inFragments) {
        TestCall stream = beginDeletion(inFragments);

        for (int revision = 4; revision < 8; revision++) {
            fixture.put("later", "1");
            fixture.compactPhysically(revision);
        }

        List<String> events = events(readAll(stream));
        assertThat(events).hasSize(KEYS + 4).startsWith(deletions().toArray(String[]::new));
        assertThat(stream.status()).isNull();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void compactionBeforeResponseEndsNoCurrentWatch(boolean listsHoldAllViews) {
        int lists = listsHoldAllViews ? fixture.store.clientViews().capacity() : 0;
        for (int i = 0; i < lists; i++) {
            assertThat(fixture.store.openView().holdForClient(fixture.store.clientViews()))
                    .isTrue();
        }
        TestCall stream = fixture.stream();
        fixture.create(stream, key("quiet"));
        fixture.create(stream, everything().setPrevKv(true));

        deleteAll(fixture);
        fixture.put("later", "1");
        fixture.compactPhysically(4);
        fixture.put("quiet", "2");

        assertThat(events(fixture.responses(stream)))
                .hasSize(KEYS + 3)
                .contains(deletions().getFirst(), "4 put later=1", "5 put quiet=2");
        assertThat(fixture.hub.stats().watches()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void clientThatStopsReadingKeepsNoCompactedData(boolean inFragments) {
        TestCall stream = beginDeletion(inFragments);
        fixture.put("later", "1");
        fixture.compactPhysically(4);

        fixture.simulation().runFor(Duration.ofSeconds(10));
        stream.speedUp();

        List<WatchResponse> responses = fixture.responses(stream);
        if (inFragments) {
            assertThat(responses.getLast().getCompactRevision()).isEqualTo(4);
        } else {
            assertThat(responses).isEmpty();
            assertThat(stream.statusText()).contains("the client did not read its response");
        }
        assertThat(fixture.hub.stats().watches()).isZero();
    }

    @Test
    void endOfStreamWaitsForPartlySentResponse() {
        TestCall stream = beginDeletion(false);
        fixture.put("later", "1");

        stream.memberEnds();

        assertThat(events(readAll(stream))).startsWith(deletions().toArray(String[]::new));
        assertThat(stream.status()).isEqualTo(StatusCode.UNAVAILABLE);
    }

    @Test
    void endOfStreamDoesNotWaitForClientThatStopsReading() {
        TestCall stream = beginDeletion(false);

        stream.memberEnds();
        fixture.simulation().runFor(Duration.ofSeconds(3));

        assertThat(stream.status()).isEqualTo(StatusCode.UNAVAILABLE);
    }

    /** Returns two streams that accept only whole messages. The memory suffices for the events of only one. */
    private List<TestCall> deleteAllWithTwoStalledStreams() {
        List<TestCall> streams = List.of(fixture.stream(), fixture.stream());
        for (TestCall stream : streams) {
            stream.takeWholeMessagesOnly();
            fixture.create(stream, everything().setPrevKv(true));
            stream.slowDown(1);
        }
        deleteAll(fixture);
        return streams;
    }

    private TestCall beginDeletion(boolean inFragments) {
        TestCall stream = fixture.stream();
        fixture.create(stream, everything().setPrevKv(true).setFragment(inFragments));
        stream.slowDown(1);
        deleteAll(fixture);
        fixture.settle();
        return stream;
    }

    @Test
    void transportsWithoutStreamingTakeTurnsForMemory() {
        List<TestCall> streams = deleteAllWithTwoStalledStreams();
        assertThat(events(fixture.responses(streams.get(0)))).isEqualTo(deletions());
        assertThat(fixture.responses(streams.get(1))).isEmpty();
        streams.get(0).clientReads();
        assertThat(events(fixture.responses(streams.get(1)))).isEqualTo(deletions());
    }

    @Test
    void stalledStreamLosesMemoryThatAnotherStreamAwaits() {
        List<TestCall> streams = deleteAllWithTwoStalledStreams();
        fixture.settle();
        fixture.simulation().runFor(Duration.ofSeconds(5));
        assertThat(events(fixture.responses(streams.get(1)))).isEqualTo(deletions());
        assertThat(streams.get(0).status()).isEqualTo(StatusCode.RESOURCE_EXHAUSTED);
    }

    @Test
    void boundsQueuedRequestsOfStalledStreams() {
        TestCall stalled = fixture.stream();
        fixture.create(stalled, everything().setPrevKv(true));
        stalled.slowDown(1);
        deleteAll(fixture);
        fixture.settle();
        for (int i = 0; i < 15; i++) {
            stalled.clientSends(WatchFixture.createRequest(key("k".repeat(500_000))));
        }
        fixture.settle();
        assertThat(stalled.status()).isEqualTo(StatusCode.UNAVAILABLE);
        assertThat(stalled.statusText()).contains("too many large watch requests");
        assertThat(fixture.create(fixture.stream(), key("k".repeat(500_000))))
                .extracting(WatchResponse::getCanceled)
                .containsExactly(false);
    }

    @Test
    void unrelatedWatchDoesNotWaitForOtherWatchesOfLargeRevision() {
        List<TestCall> busy = Stream.generate(fixture::stream).limit(20).toList();
        busy.forEach(stream -> fixture.create(stream, everything().setPrevKv(true)));
        TestCall idle = fixture.stream();
        fixture.create(idle, key("other"));
        deleteAll(fixture);
        fixture.put("other", "1");
        fixture.simulation()
                .runUntil(
                        "half of the watches have a page",
                        () -> busy.get(10).maxUnread() > 1000,
                        Duration.ofSeconds(1));
        fixture.compact(4);
        assertThat(events(fixture.responses(idle))).containsExactly("4 put other=1");
    }

    @Test
    void cancelsAWatchWhoseResponseCanNeitherBeStreamedNorCollected() {
        WatchFixture small = filled(600 << 10);
        TestCall stream = small.stream();
        stream.takeWholeMessagesOnly();
        small.create(stream, everything().setPrevKv(true));
        deleteAll(small);
        assertThat(small.responses(stream))
                .extracting(WatchResponse::getCancelReason)
                .containsExactly("etcdserver: the events of a revision are too large for a response without fragments");
    }
}
