package dev.quoin.tests.simulated.quota;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.PutResponse;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.protocol.rpc.WatchResponse;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a limited client slows down without losing its watches or blocking others, in virtual time. */
class LimitedClientProgressTest {
    private static final String OK = "";
    private static final String BLOCKED = "an operator has blocked this client";
    private static final String KEY = "key: 'k'";
    private static final String WATCH = "create_request { key: 'k' }";
    private static final String RESUME = "create_request { key: 'k' start_revision: 1 }";
    private static final String READ_PREDECESSOR =
            "key: 'e/' range_end: 'e0' limit: 1 sort_target: CREATE sort_order: DESCEND max_create_revision: 1";

    private final NodeFixture fixture = new NodeFixture();
    private final ApiCaller limited = new ApiCaller(fixture, "10.0.0.7:4000", Map.of());
    private final ApiCaller other = new ApiCaller(fixture, "10.0.0.8:4000", Map.of());

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void goClientLearnsSoonWhichWatchesItCannotResumeAndSlowsDownInALoop() {
        limit("max_watches: 5");
        RecordedCall stream = limited.asGoClient().begin(EtcdMethods.WATCH, RESUME);
        fixture.run("the first response", () -> !stream.messages().isEmpty());

        assertThat(createWatches(stream, 100, RESUME)).isLessThan(Duration.ofSeconds(5));
        assertThat(createWatches(stream, 20, WATCH)).isGreaterThan(Duration.ofSeconds(8));
    }

    @Test
    void watchOfAnotherLibraryWaitsUntilItFits() throws Exception {
        limit("max_watches: 1");
        RecordedCall stream = limited.begin(EtcdMethods.WATCH, WATCH);
        limited.send(stream, WATCH);
        pass(Duration.ofSeconds(20));
        other.response(EtcdMethods.KV_PUT, KEY);
        pass(Duration.ofSeconds(1));
        assertThat(stream.messages()).hasSize(2);
        assertThat(lastResponse(stream).getEventsCount()).isOne();

        limited.send(stream, "cancel_request { watch_id: 0 }");
        fixture.run("the watch responds", () -> stream.messages().size() == 4);

        assertThat(lastResponse(stream).getCreated()).isTrue();
        assertThat(lastResponse(stream).getCanceled()).isFalse();
    }

    @Test
    void streamOfAnotherLibraryEndsAfterItsWatchHasWaitedFor30Seconds() {
        limit("max_watches: 1");
        RecordedCall stream = limited.begin(EtcdMethods.WATCH, WATCH);
        limited.send(stream, WATCH);

        pass(Duration.ofSeconds(29));
        assertThat(stream.isEnded()).isFalse();
        pass(Duration.ofSeconds(2));
        assertThat(stream.text()).contains("limited this client's watches");
    }

    @Test
    void waitingWatchCanBeCanceled() throws Exception {
        limit("max_watches: 1");
        RecordedCall stream = limited.begin(EtcdMethods.WATCH, WATCH);
        limited.send(stream, "create_request { key: 'k' watch_id: 7 }");
        pass(Duration.ofSeconds(5));

        limited.send(stream, "cancel_request { watch_id: 7 }");
        other.response(EtcdMethods.QUOTAS_REMOVE_LIMIT, "client: '10.0.0.7'");
        pass(Duration.ofSeconds(60));

        assertThat(stream.isEnded()).isFalse();
        assertThat(stream.messages()).hasSize(3);
        assertThat(lastResponse(stream).getWatchId()).isEqualTo(7);
        assertThat(lastResponse(stream).getCanceled()).isTrue();
        createWatches(stream, 1, WATCH);
        assertThat(lastResponse(stream).getCanceled()).isFalse();
    }

    @Test
    void streamOfAnotherLibraryEndsIfItsWatchCannotWait() {
        limit("max_watches: 1");
        RecordedCall shared = limited.begin(EtcdMethods.WATCH, WATCH);
        pass(Duration.ofSeconds(1));
        RecordedCall empty = limited.begin(EtcdMethods.WATCH, WATCH);
        fixture.run("the stream without watches ends", empty::isEnded);
        limited.send(shared, WATCH);
        pass(Duration.ofSeconds(10));
        limited.send(shared, WATCH);
        fixture.run("the stream with two unanswered watches ends", shared::isEnded);

        assertThat(List.of(empty.status(), shared.status())).containsOnly(StatusCode.UNAVAILABLE);
        assertThat(empty.messages()).isEmpty();
        assertThat(shared.messages()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            LOCK_UNLOCK     | key: 'l/1'
            ELECTION_RESIGN | leader { name: 'l' key: 'l/1' rev: 2 lease: 1 }
            LEASE_REVOKE    | ID: 1
            KV_DELETE_RANGE | key: 'l/1'
            KV_TXN          | success { request_delete_range { key: 'l/1' } } failure { request_range { key: 'l/1' } }
            """)
    void releasesALockAboveTheRate(EtcdMethods method, String request) throws Exception {
        limited.response(EtcdMethods.LEASE_GRANT, "ID: 1 TTL: 600");
        limited.response(EtcdMethods.LOCK_LOCK, "name: 'l' lease: 1");
        limit("max_writes_per_second: 1");
        limited.begin(20, EtcdMethods.KV_PUT, KEY);

        assertThat(limited.call(method, request)).isEqualTo(OK);
        assertThat(RangeResponse.parseFrom(other.response(EtcdMethods.KV_RANGE, "key: 'l/1'"))
                        .getCount())
                .isZero();
    }

    @Test
    void candidateCanWaitForItsPredecessorAboveTheLimits() throws Exception {
        other.response(EtcdMethods.LEASE_GRANT, "ID: 1 TTL: 600");
        long leasedAt = PutResponse.parseFrom(other.response(EtcdMethods.KV_PUT, "key: 'e/1' lease: 1"))
                .getHeader()
                .getRevision();
        other.response(EtcdMethods.KV_DELETE_RANGE, "key: 'e/1'");
        limit("max_watches: 1 max_reads_per_second: 1");
        RecordedCall stream = limited.asGoClient().begin(EtcdMethods.WATCH, WATCH);
        limited.begin(20, EtcdMethods.KV_RANGE, KEY);

        assertThat(limited.call(EtcdMethods.KV_RANGE, READ_PREDECESSOR)).isEqualTo(OK);
        createWatches(stream, 1, "create_request { key: 'e/694d7a1b2c3d4e05' start_revision: 1 }");
        assertThat(lastResponse(stream).getCanceled())
                .as("a key without a lease")
                .isTrue();
        String predecessor = "create_request { key: 'e/1' filters: [NOPUT, NODELETE] start_revision: " + leasedAt + "}";
        createWatches(stream, 1, predecessor);
        assertThat(lastResponse(stream).getCanceled()).isFalse();
        createWatches(stream, 1, predecessor);
        assertThat(lastResponse(stream).getCanceled())
                .as("above twice the limit")
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            LOCK_UNLOCK     | key: 'l/1'                                                                      | true
            ELECTION_RESIGN | leader { name: 'l' key: 'l/1' rev: 2 lease: 1 }                                 | true
            KV_DELETE_RANGE | key: 'l/1'                                                                      | true
            KV_TXN          | success { request_delete_range { key: 'l/1' } }                                 | true
            LEASE_REVOKE    | ID: 1                                                                           | true
            KV_TXN          | compare { key: 'l/1' target: VALUE } success { request_delete_range { key: 'l/1' } } | true
            KV_TXN          | compare { key: 'k' target: VALUE } success { request_delete_range { key: 'l/1' } } | false
            LEASE_REVOKE    | ID: 2                                                                           | false
            KV_DELETE_RANGE | key: 'l/1' prev_kv: true                                                        | false
            KV_DELETE_RANGE | key: 'unleased/1'                                                               | false
            LOCK_UNLOCK     | key: 'k'                                                                        | false
            KV_DELETE_RANGE | key: 'jobs/1799418000000'                                                       | false
            KV_DELETE_RANGE | key: 'l/1' range_end: 'z'                                                       | false
            KV_TXN          | success { request_put { key: 'l/1' } }                                          | false
            KV_TXN          | success [{ request_delete_range { key: 'l/1' } }, { request_put { key: 'k' } }] | false
            """)
    void blockAdmitsOnlyTheReleaseOfALock(EtcdMethods method, String request, boolean isAdmitted) throws Exception {
        limited.response(EtcdMethods.LEASE_GRANT, "ID: 1 TTL: 600");
        limited.response(EtcdMethods.LOCK_LOCK, "name: 'l' lease: 1");
        limit("block: true");

        assertThat(limited.call(method, request).contains(BLOCKED)).isEqualTo(!isAdmitted);
        assertThat(RangeResponse.parseFrom(other.response(EtcdMethods.KV_RANGE, "key: 'l/1'"))
                        .getCount())
                .isEqualTo(isAdmitted ? 0 : 1);
    }

    @Test
    void blockAdmitsAReleaseThatWasWaiting() {
        limited.response(EtcdMethods.LEASE_GRANT, "ID: 1 TTL: 600");
        limited.response(EtcdMethods.KV_PUT, "key: 'l/1' lease: 1");
        limit("max_writes_per_second: 1");
        limited.begin(3, EtcdMethods.KV_PUT, KEY);
        RecordedCall release = limited.begin(EtcdMethods.KV_DELETE_RANGE, "key: 'l/1'");

        limit("block: true");
        fixture.run("the release ends", release::isEnded);

        assertThat(release.text()).isEqualTo(OK);
    }

    @Test
    void blockedCandidateGetsNoDataAndContinuesAfterTheBlock() {
        String predecessor = "create_request { key: 'e/694d7a1b2c3d4e05' start_revision: 1 }";
        RecordedCall first = limited.asGoClient().begin(EtcdMethods.WATCH, predecessor);
        pass(Duration.ofSeconds(1));
        other.response(EtcdMethods.QUOTAS_SET_LIMIT, "rule { client: '10.0.0.7' block: true } duration_millis: 60000");
        RecordedCall second = limited.asGoClient().begin(EtcdMethods.WATCH, predecessor);
        RecordedCall read = limited.begin(EtcdMethods.KV_RANGE, READ_PREDECESSOR);
        pass(Duration.ofSeconds(59));

        assertThat(first.status()).isEqualTo(StatusCode.UNAVAILABLE);
        assertThat(second.messages()).isEmpty();
        assertThat(read.isEnded()).isFalse();
        pass(Duration.ofSeconds(2));
        assertThat(read.isOk()).isTrue();
        assertThat(second.status()).isEqualTo(StatusCode.UNAVAILABLE);
    }

    @ParameterizedTest
    @CsvSource({"WATCH, create_request { key: \"k\" }", "LEASE_KEEP_ALIVE, ID: 1"})
    void blockedGoClientHasNoReasonToReopenAStream(EtcdMethods method, String request) {
        limit("block: true");
        RecordedCall stream = limited.asGoClient().begin(method, request);
        pass(Duration.ofMinutes(5));
        limit("block: true max_watches: 1");
        pass(Duration.ofMinutes(5));
        assertThat(stream.isEnded()).isFalse();

        limit("max_watches: 1");
        fixture.run("the stream ends", stream::isEnded);

        assertThat(stream.text()).contains(BLOCKED);
        assertThat(stream.status()).isEqualTo(StatusCode.UNAVAILABLE);
        assertThat(stream.messages()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void abandonedReadsDoNotEvictABlockedCandidate(boolean haveDeadline) {
        limit("block: true");
        for (int round = 0; round < 10; round++) {
            List<RecordedCall> reads = IntStream.range(0, 300)
                    .mapToObj(_ -> haveDeadline
                            ? limited.begin(EtcdMethods.KV_RANGE, READ_PREDECESSOR, Duration.ofSeconds(6))
                            : limited.begin(EtcdMethods.KV_RANGE, READ_PREDECESSOR))
                    .toList();
            pass(Duration.ofSeconds(1));
            if (!haveDeadline) {
                reads.forEach(RecordedCall::cancel);
            }
            pass(Duration.ofSeconds(7));
            assertThat(reads).allMatch(RecordedCall::isEnded);
        }
        RecordedCall candidate = limited.begin(EtcdMethods.KV_RANGE, READ_PREDECESSOR);
        pass(Duration.ofSeconds(60));

        limit("max_watches: 1");
        fixture.run("the read ends", candidate::isEnded);

        assertThat(candidate.text()).isEqualTo(OK);
    }

    private static WatchResponse lastResponse(RecordedCall stream) throws Exception {
        return WatchResponse.parseFrom(stream.messages().getLast());
    }

    @Test
    void sequentialClientSlowsDownAfterALargeTransaction() {
        limit("max_writes_per_second: 5");

        assertThat(List.of(
                        limited.call(EtcdMethods.KV_TXN, puts(25)),
                        limited.call(EtcdMethods.KV_TXN, puts(25)),
                        limited.call(EtcdMethods.KV_PUT, KEY)))
                .containsOnly(OK);
    }

    @Test
    void rejectsATransactionThatWouldExceedTwiceTheRate() {
        limit("max_writes_per_second: 5");

        assertThat(limited.call(EtcdMethods.KV_TXN, puts(46))).contains("more operations than an operator's limit");
        assertThat(limited.call(EtcdMethods.KV_TXN, puts(45))).isEqualTo(OK);
    }

    private static String puts(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> "success { request_put { key: 'k" + i + "' } }")
                .collect(Collectors.joining(" "));
    }

    @Test
    void floodLeavesSpaceForTheWaitingCallsOfOtherClients() {
        limit("max_reads_per_second: 1");
        other.response(EtcdMethods.QUOTAS_SET_LIMIT, "rule { client: '10.0.0.8' max_writes_per_second: 1000 }");
        other.begin(1200, EtcdMethods.KV_PUT, KEY);
        // Decreasing sizes fill every gap in the budget.
        for (int bytes = 1 << 20; bytes > 0; bytes /= 2) {
            other.begin(bytes == 1 << 20 ? 60 : 4, EtcdMethods.KV_PUT, KEY + " value: '" + "v".repeat(bytes) + "'");
        }
        RecordedCall stream = limited.begin(EtcdMethods.WATCH, WATCH);
        IntStream.range(0, 3).forEach(_ -> limited.send(stream, WATCH));
        fixture.run(
                "the watches respond",
                () -> stream.isEnded() || stream.messages().size() == 4);

        assertThat(stream.isEnded()).isFalse();
    }

    /** Creates watches one at a time, as etcd's Go client does, and returns the virtual time that this took. */
    private Duration createWatches(RecordedCall stream, int count, String request) {
        long start = fixture.host.clock().nanoTime();
        for (int i = 0; i < count; i++) {
            int responses = stream.messages().size();
            limited.send(stream, request);
            fixture.run("the watch responds", () -> stream.messages().size() > responses);
        }
        return Duration.ofNanos(fixture.host.clock().nanoTime() - start);
    }

    private void limit(String limits) {
        other.response(EtcdMethods.QUOTAS_SET_LIMIT, "rule { client: '10.0.0.7' " + limits + " }");
    }

    private void pass(Duration time) {
        fixture.host.simulation().runFor(time);
    }
}
