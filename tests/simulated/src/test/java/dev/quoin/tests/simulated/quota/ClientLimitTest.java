package dev.quoin.tests.simulated.quota;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.core.quota.StoredLimits;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.quota.QuotaListResponse;
import dev.quoin.protocol.rpc.AlarmResponse;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.protocol.rpc.WatchResponse;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the limits of users and addresses through the API of one member, in virtual time. */
class ClientLimitTest {
    private static final String OK = "";
    private static final String TOO_MANY = "etcdserver: too many requests";
    private static final String BLOCKED = TOO_MANY + ": an operator has blocked this client";
    private static final String GET = "key: 'k'";
    private static final String WATCH = "create_request { key: 'k' }";
    private static final String BLOCK_VALUE =
            "v1 reads-per-second=0 writes-per-second=0 watches=0 leases=0 block=true expires=0";

    private final NodeFixture fixture = new NodeFixture();
    private final ApiCaller noisy = new ApiCaller(fixture, "10.0.0.7:4000", Map.of());
    private ApiCaller operator = new ApiCaller(fixture, "10.0.0.70:4000", Map.of());

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void readsAboveTheRateWaitAndOtherCallsDoNot() {
        limit("max_reads_per_second: 10");

        List<RecordedCall> reads = noisy.begin(30, EtcdMethods.KV_RANGE, GET);
        assertThat(operator.call(EtcdMethods.KV_RANGE, GET)).isEqualTo(OK);
        assertThat(noisy.call(EtcdMethods.KV_PUT, GET)).isEqualTo(OK);
        pass(Duration.ofMillis(1050));

        assertThat(reads.stream().filter(RecordedCall::isEnded)).hasSize(20);
        pass(Duration.ofSeconds(1));
        assertThat(reads).allMatch(RecordedCall::isOk);
        assertThat(list().getLimits(0).getDelayed()).isEqualTo(20);
    }

    @Test
    void writeThatWouldWaitTooLongFailsLateAndHasNoEffect() throws Exception {
        limit("max_writes_per_second: 1");

        List<RecordedCall> puts = noisy.begin(10, EtcdMethods.KV_PUT, GET);
        pass(Duration.ofMillis(900));
        assertThat(puts.stream().filter(RecordedCall::isEnded)).hasSize(1);
        pass(Duration.ofSeconds(6));

        assertThat(puts.subList(0, 5)).allMatch(RecordedCall::isOk);
        assertThat(puts.subList(6, 10))
                .allMatch(put -> put.status() == StatusCode.RESOURCE_EXHAUSTED
                        && put.text().equals(TOO_MANY));
        assertThat(range(GET).getKvs(0).getVersion())
                .isEqualTo(puts.stream().filter(RecordedCall::isOk).count());
    }

    @Test
    void errorArrivesBeforeTheDeadline() {
        limit("max_reads_per_second: 1");
        noisy.call(EtcdMethods.KV_RANGE, GET);

        RecordedCall read = noisy.begin(EtcdMethods.KV_RANGE, GET, Duration.ofMillis(400));
        pass(Duration.ofMillis(390));

        assertThat(read.text()).isEqualTo(TOO_MANY);
    }

    @Test
    void waitingRequestsAreBoundedInBytes() {
        limit("max_writes_per_second: 100");
        noisy.begin(100, EtcdMethods.KV_PUT, GET);

        List<RecordedCall> puts = noisy.begin(60, EtcdMethods.KV_PUT, GET + " value: '" + "v".repeat(1 << 20) + "'");
        fixture.run("the puts end", () -> puts.stream().allMatch(RecordedCall::isEnded));

        assertThat(puts).extracting(RecordedCall::text).containsOnly(OK, TOO_MANY);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            KV_TXN             | success { request_range { key: 'k' } }                                                | true
            KV_TXN             | success { request_put { key: 'k' } } failure { request_range { key: 'k' } }           | false
            KV_TXN             | success { request_put { key: 'k' } } success { request_range { key: 'a' range_end: 'b' } } | true
            KV_RANGE_STREAM    | key: 'k'                                                                              | true
            WATCH              | create_request { key: 'k' }                                                           | true
            WATCH              | progress_request {}                                                                   | false
            LEASE_LEASES       | ""                                                                                    | true
            LEASE_KEEP_ALIVE   | ID: 1                                                                                 | false
            ELECTION_LEADER    | name: 'e'                                                                             | true
            MAINTENANCE_HASH_KV | ""                                                                                   | true
            KV_TXN             | compare { key: 'a' range_end: 'b' } success { request_put { key: 'k' } }              | true
            KV_TXN             | success [{ request_put { key: 'k' } }, { request_range { key: 'a' } }, { request_range { key: 'b' } }] | true
            MAINTENANCE_STATUS | ""                                                                                    | false
            """)
    void countsAsRead(EtcdMethods method, String request, boolean waits) {
        limit("max_reads_per_second: 1");
        noisy.call(EtcdMethods.KV_RANGE, GET);

        RecordedCall call = noisy.begin(method, request);
        pass(Duration.ofMillis(500));

        assertThat(list().getLimits(0).getDelayed()).isEqualTo(waits ? 1 : 0);
        assertThat(waits && (call.isEnded() || !call.messages().isEmpty())).isFalse();
        pass(Duration.ofSeconds(1));
        assertThat(call.text()).doesNotContain(TOO_MANY);
        assertThat(!waits || call.isEnded() || !call.messages().isEmpty()).isTrue();
    }

    @Test
    void transactionCountsEachWriteAndLockCountsOnce() {
        operator.call(EtcdMethods.LEASE_GRANT, "ID: 1 TTL: 600");
        limit("max_writes_per_second: 3 max_reads_per_second: 1");
        String twoPuts = "success { request_put { key: 'a' } } success { request_put { key: 'b' } }";

        assertThat(noisy.call(EtcdMethods.LOCK_LOCK, "name: 'l' lease: 1")).isEqualTo(OK);
        assertThat(noisy.call(EtcdMethods.KV_TXN, twoPuts)).isEqualTo(OK);
        assertThat(list().getLimits(0).getDelayed()).isZero();

        assertThat(noisy.call(EtcdMethods.KV_PUT, GET)).isEqualTo(OK);
        assertThat(list().getLimits(0).getDelayed()).isOne();
    }

    @Test
    void watchLimitCountsEarlierWatchesUntilTheyEnd() throws Exception {
        List<RecordedCall> earlier = noisy.begin(2, EtcdMethods.WATCH, WATCH);
        pass(Duration.ofMillis(100));
        limit("max_watches: 2");
        pass(Duration.ofMillis(100));

        RecordedCall third = noisy.asGoClient().begin(EtcdMethods.WATCH, WATCH);
        pass(Duration.ofMillis(500));
        assertThat(third.messages()).as("the refusal is delayed").isEmpty();
        assertThat(firstResponse(third).getCancelReason()).contains("limited this client's watches");
        assertThat(noisy.call(EtcdMethods.ELECTION_OBSERVE, "name: 'e'")).contains("limited this client's watches");
        assertThat(firstResponse(operator.begin(EtcdMethods.WATCH, WATCH)).getCanceled())
                .isFalse();

        earlier.getFirst().cancel();
        assertThat(firstResponse(noisy.begin(EtcdMethods.WATCH, WATCH)).getCanceled())
                .isFalse();
        assertThat(list().getLimits(0).getWatches()).isEqualTo(2);
    }

    @Test
    void leaseLimitCountsLeasesUntilTheyExpireOrAreRevoked() {
        limit("max_leases: 2");
        assertThat(noisy.call(EtcdMethods.LEASE_GRANT, "ID: 1 TTL: 600")).isEqualTo(OK);
        assertThat(noisy.call(EtcdMethods.LEASE_GRANT, "ID: 1 TTL: 600")).contains("already exists");

        List<RecordedCall> grants = noisy.begin(3, EtcdMethods.LEASE_GRANT, "TTL: 10");
        pass(Duration.ofSeconds(2));
        assertThat(grants)
                .extracting(RecordedCall::text)
                .containsOnlyOnce(OK)
                .contains(TOO_MANY + ": an operator has limited this client's leases");

        noisy.call(EtcdMethods.LEASE_REVOKE, "ID: 1");
        assertThat(noisy.call(EtcdMethods.LEASE_GRANT, "TTL: 600")).isEqualTo(OK);
        assertThat(noisy.call(EtcdMethods.LEASE_GRANT, "TTL: 600")).contains("leases");
        pass(Duration.ofSeconds(15));
        assertThat(noisy.call(EtcdMethods.LEASE_GRANT, "TTL: 600")).isEqualTo(OK);
    }

    @Test
    void blockEndsOpenCallsAndExpires() throws Exception {
        operator.call(EtcdMethods.LEASE_GRANT, "ID: 1 TTL: 6000");
        operator.call(EtcdMethods.LEASE_GRANT, "ID: 2 TTL: 6000");
        operator.call(EtcdMethods.LOCK_LOCK, "name: 'l' lease: 1");
        RecordedCall innocent = operator.begin(EtcdMethods.WATCH, WATCH);
        List<RecordedCall> open = List.of(
                noisy.begin(EtcdMethods.WATCH, WATCH),
                noisy.begin(EtcdMethods.LEASE_KEEP_ALIVE, "ID: 2"),
                noisy.begin(EtcdMethods.ELECTION_OBSERVE, "name: 'e'"),
                noisy.begin(EtcdMethods.LOCK_LOCK, "name: 'l' lease: 2"));
        pass(Duration.ofSeconds(1));

        set("rule { client: '10.0.0.7' block: true } duration_millis: 60000");
        pass(Duration.ofSeconds(2));

        assertThat(open).extracting(RecordedCall::text).containsOnly(BLOCKED);
        assertThat(innocent.isEnded()).isFalse();
        assertThat(range("key: 'l/' range_end: 'l0'").getCount())
                .as("the waiter has left the queue")
                .isOne();
        assertThat(noisy.call(EtcdMethods.KV_RANGE, GET)).isEqualTo(BLOCKED);
        assertThat(noisy.call(EtcdMethods.WATCH, WATCH)).isEqualTo(BLOCKED);

        pass(Duration.ofSeconds(60));
        assertThat(noisy.call(EtcdMethods.KV_RANGE, GET)).isEqualTo(OK);
        assertThat(list().getLimitsList()).isEmpty();
        set("rule { client: '10.0.0.8' block: true }");
        assertThat(range("key: '__quoin/limit/' range_end: '__quoin/limit0'").getCount())
                .isOne();
    }

    @ParameterizedTest
    @CsvSource({
        "grpc-go/1.71.1,                       UNAVAILABLE,         RESOURCE_EXHAUSTED",
        "grpc-java-netty/1.70.0,               UNAVAILABLE,         RESOURCE_EXHAUSTED",
        "grpc-python/1.70.0 grpc-c/45.0.0,     RESOURCE_EXHAUSTED,  RESOURCE_EXHAUSTED",
        "grpc-node-js/1.12.0,                  FAILED_PRECONDITION, FAILED_PRECONDITION"
    })
    void blockUsesCodesThatTheLibraryRecoversFrom(String agent, StatusCode watchCode, StatusCode getCode) {
        limit("block: true");
        ApiCaller client = new ApiCaller(fixture, "10.0.0.7:4000", Map.of("user-agent", agent));

        RecordedCall watch = client.begin(EtcdMethods.WATCH, WATCH);
        RecordedCall get = client.begin(EtcdMethods.KV_RANGE, GET);
        pass(Duration.ofSeconds(2));

        assertThat(watch.status()).isEqualTo(watchCode);
        assertThat(get.status()).isEqualTo(getCode);
    }

    @Test
    void blockThatReplacesARateEndsOpenWatches() {
        limit("max_writes_per_second: 1");
        RecordedCall watch = noisy.begin(EtcdMethods.WATCH, WATCH);
        pass(Duration.ofSeconds(1));

        limit("block: true");
        fixture.run("the watch ends", watch::isEnded);

        assertThat(watch.status()).isEqualTo(StatusCode.UNAVAILABLE);
    }

    @Test
    void removingARuleServesTheWaitingCallsAtOnce() {
        limit("max_writes_per_second: 1");
        List<RecordedCall> puts = noisy.begin(20, EtcdMethods.KV_PUT, GET);

        operator.response(EtcdMethods.QUOTAS_REMOVE_LIMIT, "client: '10.0.0.7'");
        pass(Duration.ofMillis(500));

        assertThat(puts).allMatch(RecordedCall::isOk);
    }

    @Test
    void blockRejectsWritesThatWereWaiting() {
        limit("max_writes_per_second: 1");
        RecordedCall waiting = noisy.begin(3, EtcdMethods.KV_PUT, GET).getLast();

        limit("block: true");
        fixture.run("the put ends", waiting::isEnded);

        assertThat(waiting.text()).isEqualTo(BLOCKED);
    }

    @Test
    void blockedOperatorCanLogInAndRemoveTheRule() throws Exception {
        enableAuthentication();
        set("rule { user: 'root' block: true }");
        set("rule { client: '10.0.0.70' block: true }");
        assertThat(operator.call(EtcdMethods.KV_RANGE, GET)).isEqualTo(BLOCKED);

        operator = operator.logIn("root");

        assertThat(List.of(
                        operator.call(EtcdMethods.MEMBER_LIST, ""),
                        operator.call(EtcdMethods.QUOTAS_REMOVE_LIMIT, "user: 'root'"),
                        operator.call(EtcdMethods.QUOTAS_REMOVE_LIMIT, "client: '10.0.0.70'"),
                        operator.call(EtcdMethods.KV_RANGE, GET)))
                .containsOnly(OK);
    }

    @Test
    void blockEndsTheWatchOfAUserWhoseTokenHasExpired() throws Exception {
        enableAuthentication();
        RecordedCall watch = noisy.logIn("tenant").begin(EtcdMethods.WATCH, WATCH);
        pass(Duration.ofMinutes(10));
        operator = operator.logIn("root");

        set("rule { user: 'tenant' block: true }");
        fixture.run("the watch ends", watch::isEnded);

        assertThat(watch.text()).isEqualTo(BLOCKED);
        assertThat(noisy.logIn("root").call(EtcdMethods.KV_RANGE, GET)).isEqualTo(OK);
    }

    @Test
    void tenantWithAllKeysCannotChangeRules() throws Exception {
        enableAuthentication();
        set("rule { user: 'tenant' max_watches: 1 }");
        ApiCaller tenant = noisy.logIn("tenant");
        String put = "key: '__quoin/limit/user/root' value: '" + BLOCK_VALUE + "'";
        String deletion = "key: '_' range_end: 'a'";

        assertThat(List.of(
                        tenant.call(EtcdMethods.QUOTAS_SET_LIMIT, "rule { user: 'root' block: true }"),
                        tenant.call(EtcdMethods.QUOTAS_REMOVE_LIMIT, "user: 'tenant'"),
                        tenant.call(EtcdMethods.KV_PUT, put),
                        tenant.call(
                                EtcdMethods.KV_TXN, "success { request_txn { success { request_put {" + put + "}}}}"),
                        tenant.call(EtcdMethods.KV_DELETE_RANGE, deletion),
                        tenant.call(EtcdMethods.KV_TXN, "failure { request_delete_range {" + deletion + "} }")))
                .allMatch(error -> error.startsWith("etcdserver: permission denied"));

        operator.call(EtcdMethods.QUOTAS_REMOVE_LIMIT, "user: 'tenant'");
        assertThat(tenant.call(EtcdMethods.KV_DELETE_RANGE, deletion)).isEqualTo(OK);
    }

    @Test
    void blockSurvivesTheTenantsDeletionsInFlight() throws Exception {
        enableAuthentication();
        ApiCaller tenant = noisy.logIn("tenant");
        RecordedCall set = operator.begin(EtcdMethods.QUOTAS_SET_LIMIT, "rule { user: 'tenant' block: true }");
        List<RecordedCall> deletions = new ArrayList<>();
        // A deletion in every step of the simulation falls between the rule's proposal and its application.
        fixture.run("the rule is set", () -> {
            if (deletions.size() < 200) {
                deletions.add(tenant.begin(EtcdMethods.KV_DELETE_RANGE, "key: '_' range_end: 'a'"));
            }
            return set.isEnded();
        });
        fixture.run("the deletions end", () -> deletions.stream().allMatch(RecordedCall::isEnded));

        assertThat(deletions).anyMatch(RecordedCall::isOk);
        assertThat(set.text()).isEqualTo(OK);
        assertThat(tenant.call(EtcdMethods.KV_RANGE, GET)).isEqualTo(BLOCKED);
    }

    @Test
    void ruleCanBeRemovedButNotSetDuringNoSpace() throws Exception {
        set("rule { client: '10.1.2.3' block: true }");
        ApiCaller blocked = new ApiCaller(fixture, "10.1.2.3:80", Map.of());
        operator.call(EtcdMethods.MAINTENANCE_ALARM, "action: ACTIVATE memberID: 1 alarm: NOSPACE");

        assertThat(operator.call(EtcdMethods.QUOTAS_SET_LIMIT, "rule { client: '10.1.2.4' block: true }"))
                .contains("database space exceeded");
        assertThat(blocked.call(EtcdMethods.KV_RANGE, GET)).isEqualTo(BLOCKED);
        assertThat(operator.call(EtcdMethods.QUOTAS_REMOVE_LIMIT, "client: '10.1.2.3'"))
                .isEqualTo(OK);
        pass(Duration.ofSeconds(5));

        assertThat(blocked.call(EtcdMethods.KV_RANGE, GET)).isEqualTo(OK);
        assertThat(AlarmResponse.parseFrom(operator.response(EtcdMethods.MAINTENANCE_ALARM, ""))
                        .getAlarmsList())
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"::1, [0:0:0:0:0:0:0:1]:80", "[FE80::A], [fe80:0:0:0:0:0:0:a%eth0]:80", "::ffff:10.1.2.3, 10.1.2.3:80"})
    void addressMatchesInAnySpelling(String typed, String remote) {
        set("rule { client: '" + typed + "' block: true }");

        assertThat(new ApiCaller(fixture, remote, Map.of()).call(EtcdMethods.KV_RANGE, GET))
                .isEqualTo(BLOCKED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            rule { block: true }                                       | either a user or a client
            rule { user: 'u' client: '10.0.0.7' block: true }          | either a user or a client
            rule { client: 'localhost' block: true }                   | must be an IP address
            rule { client: '10.7' block: true }                        | must be an IP address
            rule { client: '10.0.0.7:4000' block: true }               | must be an IP address
            rule { client: '10.0.0.7' }                                | must block, or limit
            rule { client: '10.0.0.7' max_watches: -1 }                | from 0 to
            rule { client: '10.0.0.7' max_leases: 10001 }              | from 0 to 10000
            rule { client: '10.0.0.7' block: true } duration_millis: -1 | duration
            rule { user: 'u' block: true }                             | authentication is disabled
            """)
    void refusesInvalidRule(String request, String error) {
        assertThat(operator.call(EtcdMethods.QUOTAS_SET_LIMIT, request)).contains(error);
    }

    @Test
    void refusesMoreRulesThanMembersRead() {
        IntStream.range(0, StoredLimits.MAX_RULES).forEach(i -> set("rule { client: '10.1.0." + i + "' block: true }"));

        assertThat(operator.call(EtcdMethods.QUOTAS_SET_LIMIT, "rule { client: '10.0.0.7' block: true }"))
                .contains("at most 100");
        set("rule { client: '10.1.0.0' max_watches: 1 }");
    }

    @Test
    void readsTheDocumentedFormat() {
        operator.call(EtcdMethods.KV_PUT, "key: '__quoin/limit/client/10.0.0.7' value: '" + BLOCK_VALUE + "'");

        assertThat(noisy.call(EtcdMethods.KV_RANGE, GET)).isEqualTo(BLOCKED);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "client/10.0.0.7' value: '",
                "client/10.0.0.7' value: '\\377\\000",
                "client/10.0.0.7' value: '" + BLOCK_VALUE + " more=1",
                "client/10.0.0.7' value: 'v2 reads-per-second=0 writes-per-second=0 watches=0 leases=0 block=true expires=0",
                "client/10.0.0.7' value: '" + BLOCK_VALUE + "99999999999999999999",
                "client/::ffff:10.0.0.7' value: '" + BLOCK_VALUE,
                "client/' value: '" + BLOCK_VALUE,
                "user/' value: '" + BLOCK_VALUE,
                "user/\\377' value: '" + BLOCK_VALUE,
                "group/a' value: '" + BLOCK_VALUE
            })
    void ignoresDamagedRule(String keyAndValue) {
        operator.call(EtcdMethods.KV_PUT, "key: '__quoin/limit/" + keyAndValue + "'");

        assertThat(noisy.call(EtcdMethods.KV_RANGE, GET)).isEqualTo(OK);
        assertThat(list().getLimitsList()).isEmpty();
        assertThat(list().getIgnored()).isOne();
    }

    /** Adds root, and a tenant who may write all keys, and logs the operator in. */
    private void enableAuthentication() throws InvalidProtocolBufferException {
        for (String name : List.of("root", "tenant")) {
            operator.response(EtcdMethods.AUTH_USER_ADD, "name: '" + name + "' password: 'secret' options {}");
            operator.response(EtcdMethods.AUTH_ROLE_ADD, "name: '" + name + "'");
            operator.response(EtcdMethods.AUTH_USER_GRANT_ROLE, "user: '" + name + "' role: '" + name + "'");
        }
        operator.response(
                EtcdMethods.AUTH_ROLE_GRANT_PERMISSION,
                "name: 'tenant' perm { permType: READWRITE key: '\\000' range_end: '\\000' }");
        operator.response(EtcdMethods.AUTH_ENABLE, "");
        operator = operator.logIn("root");
    }

    private void limit(String limits) {
        set("rule { client: '10.0.0.7' " + limits + " }");
    }

    private void set(String request) {
        operator.response(EtcdMethods.QUOTAS_SET_LIMIT, request);
    }

    private QuotaListResponse list() {
        try {
            return QuotaListResponse.parseFrom(operator.response(EtcdMethods.QUOTAS_LIST, ""));
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }

    private RangeResponse range(String request) throws InvalidProtocolBufferException {
        return RangeResponse.parseFrom(operator.response(EtcdMethods.KV_RANGE, request));
    }

    private WatchResponse firstResponse(RecordedCall watch) throws InvalidProtocolBufferException {
        fixture.run("the watch responds", () -> !watch.messages().isEmpty());
        return WatchResponse.parseFrom(watch.messages().getFirst());
    }

    private void pass(Duration time) {
        fixture.host.simulation().runFor(time);
    }
}
