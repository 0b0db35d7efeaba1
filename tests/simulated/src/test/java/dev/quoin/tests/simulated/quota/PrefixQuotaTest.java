package dev.quoin.tests.simulated.quota;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import dev.quoin.api.transport.ApiMethod;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.core.quota.QuotaMetric;
import dev.quoin.core.quota.StoredRules;
import dev.quoin.protocol.auth.UserAddOptions;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.quota.QuotaListRequest;
import dev.quoin.protocol.quota.QuotaListResponse;
import dev.quoin.protocol.quota.QuotaRemoveRequest;
import dev.quoin.protocol.quota.QuotaRule;
import dev.quoin.protocol.quota.QuotaUsage;
import dev.quoin.protocol.rpc.*;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.zip.Deflater;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests prefix quotas through the API of one member, in virtual time. */
class PrefixQuotaTest {
    private static final String OK = "";
    private static final String NO_SPACE = "etcdserver: mvcc: database space exceeded";
    private static final String TOO_MANY = "etcdserver: too many requests";

    private final NodeFixture fixture = new NodeFixture();

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void keyLimitRejectsOnlyNewKeysUnderItsPrefix() {
        put("/a/1");
        set(rule("/a/").setMaxKeys(2));
        assertThat(put("/a/2")).isEqualTo(OK);

        RecordedCall rejected = fixture.call(EtcdMethods.KV_PUT, putOf("/a/3", 1));

        assertThat(rejected.status()).isEqualTo(StatusCode.RESOURCE_EXHAUSTED);
        assertThat(rejected.text()).isEqualTo(NO_SPACE);
        assertThat(fixture.log().commands).noneMatch(command -> new String(command, ISO_8859_1).contains("/a/3"));
        assertThat(List.of(put("/a/1"), put("/a"), put("/a0"))).containsOnly(OK);
        delete("/a/1");
        assertThat(put("/a/3")).isEqualTo(OK);
    }

    @Test
    void byteLimitCountsHistoryUntilItIsCompacted() throws Exception {
        set(rule("/a/").setMaxBytes(10_000));
        List<String> results = IntStream.range(0, 12)
                .mapToObj(i -> call(EtcdMethods.KV_PUT, putOf("/a/1", 1000)))
                .toList();
        assertThat(results.subList(0, 9)).containsOnly(OK);
        assertThat(results.subList(9, 12)).containsOnly(NO_SPACE);
        assertThat(usage().getUsedBytes()).isBetween(9000L, 10_000L);

        long revision = PutResponse.parseFrom(fixture.callSuccessfully(EtcdMethods.KV_PUT, putOf("/b", 1)))
                .getHeader()
                .getRevision();
        fixture.callSuccessfully(
                EtcdMethods.KV_COMPACT,
                CompactionRequest.newBuilder()
                        .setRevision(revision)
                        .setPhysical(true)
                        .build());

        assertThat(usage().getUsedBytes()).isBetween(1000L, 1100L);
        assertThat(call(EtcdMethods.KV_PUT, putOf("/a/1", 1000))).isEqualTo(OK);
    }

    @Test
    void putThatKeepsTheValueCountsItsSize() {
        call(EtcdMethods.KV_PUT, putOf("/a/1", 6000));
        set(rule("/a/").setMaxBytes(10_000));

        PutRequest touch = putOf("/a/1", 0).toBuilder().setIgnoreValue(true).build();

        assertThat(call(EtcdMethods.KV_PUT, touch)).isEqualTo(NO_SPACE);
    }

    @Test
    void readsDeletesAndLeasesWorkOverEveryLimit() {
        fixture.callSuccessfully(
                EtcdMethods.LEASE_GRANT,
                LeaseGrantRequest.newBuilder().setID(7).setTTL(60).build());
        call(EtcdMethods.KV_PUT, putOf("/a/leased", 1).toBuilder().setLease(7).build());
        put("/a/1");
        put("/a/2");
        set(rule("/a/").setMaxBytes(1).setMaxKeys(1).setMaxWritesPerSecond(1));
        assertThat(put("/a/1")).isEqualTo(NO_SPACE);

        fixture.callSuccessfully(
                EtcdMethods.KV_RANGE,
                RangeRequest.newBuilder().setKey(bytes("/a/1")).build());
        delete("/a/1");
        RequestOp deletion = RequestOp.newBuilder()
                .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(bytes("/a/2")))
                .build();
        fixture.callSuccessfully(EtcdMethods.KV_TXN, txn(List.of(deletion), List.of()));
        RecordedCall renewal = fixture.stream(
                EtcdMethods.LEASE_KEEP_ALIVE,
                LeaseKeepAliveRequest.newBuilder().setID(7).build());
        fixture.run("the lease is renewed", () -> !renewal.messages().isEmpty());
        fixture.callSuccessfully(
                EtcdMethods.LEASE_REVOKE,
                LeaseRevokeRequest.newBuilder().setID(7).build());

        assertThat(usage().getUsedKeys()).isZero();
    }

    @Test
    void rateLimitAllowsABurstOfOneSecondAndThenItsRate() {
        set(rule("/a/").setMaxWritesPerSecond(10));
        runFor(Duration.ofSeconds(5));

        assertThat(concurrentPuts("/a/", 30))
                .containsOnly(OK, TOO_MANY)
                .filteredOn(OK::equals)
                .hasSize(10);
        assertThat(concurrentPuts("/b/", 30)).containsOnly(OK);
        for (int i = 0; i < 30; i++) {
            runFor(Duration.ofMillis(100));
            assertThat(put("/a/1")).isEqualTo(OK);
        }
    }

    @Test
    void transactionAboveTheRateIsAcceptedAndPaidForAfterwards() {
        set(rule("/a/").setMaxWritesPerSecond(1));

        assertThat(call(EtcdMethods.KV_TXN, txn(puts("/a/1", "/a/2", "/a/3"), List.of())))
                .isEqualTo(OK);
        runFor(Duration.ofSeconds(2));
        assertThat(put("/a/1")).isEqualTo(TOO_MANY);
        runFor(Duration.ofSeconds(1));
        assertThat(put("/a/1")).isEqualTo(OK);
    }

    @Test
    void writesInFlightCannotExceedALimitTogether() {
        set(rule("/a/").setMaxKeys(10));
        set(rule("/b/").setMaxBytes(2000));
        fixture.log().applyEvery(Duration.ofMillis(10));

        assertThat(concurrentPuts("/a/", 100)).filteredOn(OK::equals).hasSize(10);
        assertThat(concurrentPuts("/b/", 100)).contains(OK, NO_SPACE);
        assertThat(list().getQuotas(1).getUsedBytes()).isBetween(1000L, 2000L);
    }

    @Test
    void failedWritesReleaseTheirReservations() {
        set(rule("/a/").setMaxKeys(1));
        PutRequest unknownLease = putOf("/a/1", 1).toBuilder().setLease(7).build();
        assertThat(call(EtcdMethods.KV_PUT, unknownLease)).isEqualTo(EtcdError.LEASE_NOT_FOUND.text());
        fixture.log().lead(0);
        assertThat(put("/a/1")).contains("timed out");
        fixture.log().lead(NodeFixture.IDENTITY.memberId());

        assertThat(put("/a/2")).isEqualTo(OK);
    }

    @Test
    void transactionNeedsSpaceForItsLargerBranch() {
        set(rule("/a/").setMaxKeys(2));
        RequestOp nested = RequestOp.newBuilder()
                .setRequestTxn(txn(List.of(), puts("/a/2", "/a/3")))
                .build();

        assertThat(call(EtcdMethods.KV_TXN, txn(puts("/b"), List.of(puts("/a/1").getFirst(), nested))))
                .isEqualTo(NO_SPACE);
        assertThat(call(EtcdMethods.KV_TXN, txn(puts("/a/1", "/a/2"), puts("/a/3", "/a/4"))))
                .isEqualTo(OK);
    }

    @Test
    void transactionMayReplaceKeysIfItsResultFits() {
        List.of("/a/1", "/a/2", "/a/3", "/b").forEach(this::put);
        set(rule("/a/").setMaxKeys(2));

        assertThat(List.of(
                        txn(replacement("/a/new", "/a/1"), List.of()),
                        txn(replacement("/a/new", "/a/1", "/a/1", "/a/missing", "/b"), List.of()),
                        txn(replacement("/a/new", "/a/1", "/a/2"), puts("/a/other")),
                        txn(puts("/a/other"), replacement("/b", "/a/1", "/a/2"))))
                .extracting(txn -> call(EtcdMethods.KV_TXN, txn))
                .containsOnly(NO_SPACE);
        assertThat(call(EtcdMethods.KV_TXN, txn(replacement("/a/new", "/a/1", "/a/2"), puts("/a/3"))))
                .isEqualTo(OK);
        assertThat(usage().getUsedKeys()).isEqualTo(2);
    }

    @Test
    void concurrentTransactionsCannotReplaceTheSameKey() {
        put("/a/old");
        set(rule("/a/").setMaxKeys(1));
        fixture.log().applyEvery(Duration.ofMillis(10));

        List<RecordedCall> calls = IntStream.range(0, 3)
                .mapToObj(i -> fixture.begin(EtcdMethods.KV_TXN, txn(replacement("/a/" + i, "/a/old"), List.of())))
                .toList();
        fixture.run("all transactions end", () -> calls.stream().allMatch(RecordedCall::isEnded));

        assertThat(calls).extracting(RecordedCall::text).containsExactly(OK, NO_SPACE, NO_SPACE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "k8s\0\n\0\22\11\n\7\n\1pJ\2\10\1",
                "{\"kind\":\"A\",\"metadata\":{\"annotations\":{},\"deletionTimestamp\":\"2026-01-01T00:00:00Z\"}}",
                "k8s:enc:aescbc:v1:key:data",
                "\0k8s\0crc.k8s\0\n\0\22\11\n\7\n\1pJ\2\10\1",
                "\0k8s\7crc.unknown algorithm",
                "\331\331\367cbor"
            })
    void kubernetesDeletionMayUseTwiceTheByteLimit(String object) {
        call(EtcdMethods.KV_PUT, putOf("/a/1", 1000));
        set(rule("/a/").setMaxBytes(1000));
        assertThat(update("/a/new", 0, object)).isEqualTo(NO_SPACE);

        assertThat(update("/a/1", 2, object)).isEqualTo(OK);

        assertThat(IntStream.range(4, 24).mapToObj(revision -> update("/a/1", revision, object)))
                .endsWith(NO_SPACE);
        assertThat(usage().getUsedBytes()).isBetween(1700L, 2000L);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "k8s\0\n\0\22\5\n\3\n\1p",
                "k8s\0\22\177",
                "\0k8s",
                "\0k8s\1crc.",
                "\0k8s\1crc.\7malformed",
                "\0k8s\0crc.k8s\0\n\0\22\5\n\3\n\1p",
                "{\"metadata\":{\"labels\":{\"deletionTimestamp\":\"x\"}}}",
                "{\"metadata\":{\"deletionTimestamp\":null}}",
                "{\"metadata\":[]}",
                "{\"metadata"
            })
    void otherUpdatesStopAtTheByteLimit(String object) {
        call(EtcdMethods.KV_PUT, putOf("/a/1", 1000));
        set(rule("/a/").setMaxBytes(1000));

        assertThat(update("/a/1", 2, object)).isEqualTo(NO_SPACE);
    }

    @Test
    void onlyTerminatingCompressedObjectsMayExceedTheByteLimit() {
        call(EtcdMethods.KV_PUT, putOf("/a/1", 1000));
        set(rule("/a/").setMaxBytes(1000));

        assertThat(List.of("k8s\0\n\0\22\5\n\3\n\1p", "{\"metadata\":{\"name\":\"p\"}}"))
                .extracting(object -> update("/a/1", 2, compressed(object)))
                .containsOnly(NO_SPACE);
        assertThat(List.of(
                        "k8s\0\n\0\22\11\n\7\n\1pJ\2\10\1",
                        "{\"metadata\":{\"deletionTimestamp\":\"2026-01-01T00:00:00Z\"}}",
                        "{\"data\":\"" + "x".repeat(100_000) + "\",\"metadata\":{}}"))
                .extracting(object -> update("/a/1", 2, compressed(object)))
                .containsOnly(OK);
    }

    /** Returns a compression frame of Kubernetes, with a wrong checksum and length, which a quota ignores. */
    private static String compressed(String object) {
        try (Deflater deflater = new Deflater(9, true)) {
            deflater.setInput(object.getBytes(ISO_8859_1));
            deflater.finish();
            byte[] stream = new byte[1000];
            return "\0k8s\1crc.\200\1" + new String(stream, 0, deflater.deflate(stream), ISO_8859_1);
        }
    }

    @Test
    void nestedQuotasAllApplyAndARejectedWriteUsesNone() {
        set(rule("/a/").setMaxWritesPerSecond(3));
        set(rule("/a/b/").setMaxKeys(1));

        assertThat(concurrentPuts("/a/b/", 5)).containsExactly(OK, NO_SPACE, NO_SPACE, NO_SPACE, NO_SPACE);
        assertThat(concurrentPuts("/a/c/", 3)).containsExactly(OK, OK, TOO_MANY);
        assertThat(list().getQuotasList()).extracting(QuotaUsage::getUsedKeys).containsExactly(3L, 1L);
    }

    @Test
    void changingOrRemovingARuleTakesEffectAtOnce() {
        set(rule("/a/").setMaxKeys(1));
        assertThat(List.of(put("/a/1"), put("/a/2"))).containsExactly(OK, NO_SPACE);
        set(rule("/a/").setMaxKeys(2));
        assertThat(List.of(put("/a/2"), put("/a/3"))).containsExactly(OK, NO_SPACE);

        assertThat(call(EtcdMethods.QUOTAS_REMOVE, removal("/a/"))).isEqualTo(OK);

        assertThat(put("/a/3")).isEqualTo(OK);
        assertThat(list().getQuotasList()).isEmpty();
    }

    @Test
    void deletionThatIsTooLargeForEventsRemovesRules() {
        set(rule("/a/").setMaxKeys(1));
        for (int i = 0; i < 6; i++) {
            assertThat(call(EtcdMethods.KV_PUT, putOf("/b/" + i, 1 << 20))).isEqualTo(OK);
        }

        fixture.callSuccessfully(
                EtcdMethods.KV_DELETE_RANGE,
                DeleteRangeRequest.newBuilder()
                        .setKey(bytes("\0"))
                        .setRangeEnd(bytes("\0"))
                        .build());

        assertThat(list().getQuotasList()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'' | 1 | must have 1 to 256 bytes, not 0",
                "_ | 1 | the prefix _ overlaps __quoin/quota/",
                "__quoin/quota/a | 1 | overlaps __quoin/quota/",
                "/a/ | -5 | not -5",
                "/a/ | 1000000000000000000 | not 1000000000000000000",
                "/a/ | 0 | the quota for /a/ needs a limit",
            })
    void rejectsInvalidRule(String prefix, long keys, String message) {
        RecordedCall call = fixture.call(
                EtcdMethods.QUOTAS_SET, rule(prefix).setMaxKeys(keys).build());

        assertThat(call.status()).isEqualTo(StatusCode.INVALID_ARGUMENT);
        assertThat(call.text()).contains(message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "v1 bytes=1 keys=1",
                "v2 bytes=1 keys=1 writes-per-second=1",
                "v1 bytes=-1 keys=1 writes-per-second=1",
                "v1 bytes=99999999999999999999 keys=1 writes-per-second=1"
            })
    void ignoresAndReportsDamagedRule(String value) {
        store("/a/", value);

        assertThat(list())
                .isEqualTo(QuotaListResponse.newBuilder()
                        .setIgnored(1)
                        .setEnforcesLimits(true)
                        .build());
        assertThat(put("/a/1")).isEqualTo(OK);
    }

    @Test
    void boundsTheNumberOfRules() {
        for (int i = 0; i < StoredRules.MAX_RULES; i++) {
            store("/a/" + i, "v1 bytes=0 keys=1 writes-per-second=0");
        }
        assertThat(call(EtcdMethods.QUOTAS_SET, rule("/b/").setMaxKeys(1).build()))
                .contains("at most 100 quotas");
        set(rule("/a/0").setMaxKeys(2));

        store("/b/", "v1 bytes=0 keys=1 writes-per-second=0");

        assertThat(list().getQuotasCount()).isEqualTo(StoredRules.MAX_RULES);
        assertThat(list().getIgnored()).isOne();
    }

    @Test
    void metricsEscapeBinaryPrefixesAndFollowTheRules() {
        ByteString prefix = ByteString.copyFrom(new byte[] {'/', 0, '\\', ' ', (byte) 0xff});
        set(QuotaRule.newBuilder().setPrefix(prefix).setMaxBytes(1));
        call(EtcdMethods.KV_PUT, PutRequest.newBuilder().setKey(prefix).build());
        QuotaMetric rejections = fixture.node.quotaMetrics().stream()
                .filter(metric -> metric.name().equals("quoin_prefix_quota_space_rejections_total"))
                .findFirst()
                .orElseThrow();
        assertThat(rejections.values().get()).isEqualTo(Map.of("/\\x00\\x5c\\x20\\xff", 1.0));

        call(
                EtcdMethods.QUOTAS_REMOVE,
                QuotaRemoveRequest.newBuilder().setPrefix(prefix).build());

        assertThat(rejections.values().get()).isEmpty();
    }

    @Test
    void userWithoutPermissionCanNeitherChangeRulesNorUseTheirRate() throws Exception {
        set(rule("/a/").setMaxWritesPerSecond(1));
        String token = enableAuthenticationAndLogIn();
        PutRequest overwrite = putOf("__quoin/quota//a/", 1);

        assertThat(List.of(
                        as(
                                token,
                                EtcdMethods.QUOTAS_SET,
                                rule("/a/").setMaxKeys(5).build()),
                        as(token, EtcdMethods.QUOTAS_REMOVE, removal("/a/")),
                        as(token, EtcdMethods.QUOTAS_LIST, QuotaListRequest.getDefaultInstance()),
                        as(token, EtcdMethods.KV_PUT, overwrite),
                        as(token, EtcdMethods.KV_PUT, putOf("/a/1", 1)),
                        as(token, EtcdMethods.KV_PUT, putOf("/a/1", 1))))
                .containsOnly(EtcdError.PERMISSION_DENIED.text());

        String root = logIn("root");
        assertThat(as(root, EtcdMethods.KV_PUT, putOf("/a/1", 1))).isEqualTo(OK);
        assertThat(as(root, EtcdMethods.KV_PUT, putOf("/a/1", 1))).isEqualTo(TOO_MANY);
        assertThat(as(root, EtcdMethods.QUOTAS_REMOVE, removal("/a/"))).isEqualTo(OK);
    }

    /** Returns the token of a user without roles. */
    private String enableAuthenticationAndLogIn() throws InvalidProtocolBufferException {
        for (String user : List.of("root", "guest")) {
            fixture.callSuccessfully(
                    EtcdMethods.AUTH_USER_ADD,
                    AuthUserAddRequest.newBuilder()
                            .setName(user)
                            .setPassword("secret")
                            .setOptions(UserAddOptions.getDefaultInstance())
                            .build());
        }
        fixture.callSuccessfully(
                EtcdMethods.AUTH_USER_GRANT_ROLE,
                AuthUserGrantRoleRequest.newBuilder()
                        .setUser("root")
                        .setRole("root")
                        .build());
        fixture.callSuccessfully(EtcdMethods.AUTH_ENABLE, AuthEnableRequest.getDefaultInstance());
        return logIn("guest");
    }

    private String logIn(String user) throws InvalidProtocolBufferException {
        AuthenticateRequest request = AuthenticateRequest.newBuilder()
                .setName(user)
                .setPassword("secret")
                .build();
        return AuthenticateResponse.parseFrom(fixture.callSuccessfully(EtcdMethods.AUTHENTICATE, request))
                .getToken();
    }

    private String as(String token, EtcdMethods method, MessageLite request) {
        RecordedCall call = new RecordedCall(method.path(), fixture::onLoop, Map.of("token", token));
        ApiMethod.Unary unary = (ApiMethod.Unary) fixture.node.api().method(method.path());
        fixture.onLoop(() -> unary.handler().handle(call, ByteBuffer.wrap(request.toByteArray())));
        fixture.run(method + " ends", call::isEnded);
        return call.text();
    }

    private static QuotaRule.Builder rule(String prefix) {
        return QuotaRule.newBuilder().setPrefix(bytes(prefix));
    }

    private static QuotaRemoveRequest removal(String prefix) {
        return QuotaRemoveRequest.newBuilder().setPrefix(bytes(prefix)).build();
    }

    private void set(QuotaRule.Builder rule) {
        fixture.callSuccessfully(EtcdMethods.QUOTAS_SET, rule.build());
        runFor(Duration.ofMillis(50));
        assertThat(list().getQuotasList()).noneMatch(QuotaUsage::getCounting);
    }

    /** Writes a rule's key directly, as a client of an etcd member would. */
    private void store(String prefix, String value) {
        fixture.callSuccessfully(
                EtcdMethods.KV_PUT,
                PutRequest.newBuilder()
                        .setKey(bytes("__quoin/quota/" + prefix))
                        .setValue(bytes(value))
                        .build());
    }

    private QuotaListResponse list() {
        try {
            return QuotaListResponse.parseFrom(
                    fixture.callSuccessfully(EtcdMethods.QUOTAS_LIST, QuotaListRequest.getDefaultInstance()));
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }

    private QuotaUsage usage() {
        return list().getQuotas(0);
    }

    /** Returns the call's error message, or {@link #OK}. */
    private String call(EtcdMethods method, MessageLite request) {
        return fixture.call(method, request).text();
    }

    private String put(String key) {
        return call(EtcdMethods.KV_PUT, putOf(key, 1));
    }

    private List<String> concurrentPuts(String prefix, int count) {
        List<RecordedCall> calls = IntStream.range(0, count)
                .mapToObj(i -> fixture.begin(EtcdMethods.KV_PUT, putOf(prefix + i, 100)))
                .toList();
        fixture.run("all puts end", () -> calls.stream().allMatch(RecordedCall::isEnded));
        return calls.stream().map(RecordedCall::text).toList();
    }

    private void delete(String key) {
        fixture.callSuccessfully(
                EtcdMethods.KV_DELETE_RANGE,
                DeleteRangeRequest.newBuilder().setKey(bytes(key)).build());
    }

    private static PutRequest putOf(String key, int valueBytes) {
        return PutRequest.newBuilder()
                .setKey(bytes(key))
                .setValue(ByteString.copyFrom(new byte[valueBytes]))
                .build();
    }

    private static List<RequestOp> puts(String... keys) {
        return List.of(keys).stream()
                .map(key -> RequestOp.newBuilder().setRequestPut(putOf(key, 1)).build())
                .toList();
    }

    private static List<RequestOp> replacement(String created, String... deleted) {
        List<RequestOp> operations = new ArrayList<>(puts(created));
        for (String key : deleted) {
            operations.add(RequestOp.newBuilder()
                    .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(bytes(key)))
                    .build());
        }
        return operations;
    }

    /** Writes a key as kube-apiserver does. */
    private String update(String key, long modRevision, String value) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        txn.addCompareBuilder()
                .setKey(bytes(key))
                .setTarget(Compare.CompareTarget.MOD)
                .setModRevision(modRevision);
        txn.addSuccessBuilder()
                .getRequestPutBuilder()
                .setKey(bytes(key))
                .setValue(ByteString.copyFrom(value, ISO_8859_1));
        txn.addFailureBuilder().getRequestRangeBuilder().setKey(bytes(key));
        return call(EtcdMethods.KV_TXN, txn.build());
    }

    private static TxnRequest txn(List<RequestOp> success, List<RequestOp> failure) {
        return TxnRequest.newBuilder()
                .addAllSuccess(success)
                .addAllFailure(failure)
                .build();
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    private void runFor(Duration time) {
        fixture.host.simulation().runFor(time);
    }
}
