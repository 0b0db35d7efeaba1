package dev.quoin.tests.simulated.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.core.membership.ClusterOptions;
import dev.quoin.protocol.cost.CostListRequest;
import dev.quoin.protocol.cost.CostListResponse;
import dev.quoin.protocol.cost.CostMinute;
import dev.quoin.protocol.cost.CostRow;
import dev.quoin.protocol.cost.KeyDeletion;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthenticateResponse;
import dev.quoin.protocol.rpc.DeleteRangeResponse;
import dev.quoin.tests.simulated.fixture.SimulatedCluster;
import dev.quoin.tests.simulated.fixture.SimulatedCluster.Machine;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests what the cost table of a member reports about calls. */
class CostsTest {
    private SimulatedCluster cluster = new SimulatedCluster(1, ClusterOptions.DEFAULT);
    private Machine member;
    private Map<String, String> headers = Map.of();

    private void start() {
        member = cluster.start().leader();
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void countsExaminedKeysOnEveryReadPath() throws IOException {
        start();
        for (int i = 0; i < 300; i++) {
            member.put("/app/items/" + i, "v").response();
        }
        String all = "key: '/app/items/' range_end: '/app/items0'";

        call(EtcdMethods.KV_RANGE, all + " limit: 1 min_mod_revision: 1000");
        call(EtcdMethods.KV_RANGE_STREAM, all);
        call(EtcdMethods.KV_TXN, "success { request_range { " + all + " } }");

        assertThat(rows(member))
                .filteredOn(row -> row.getPrefix().toStringUtf8().equals("/app/items/"))
                .extracting(CostRow::getMethod, CostRow::getCalls, CostRow::getExaminedKeys)
                .containsExactlyInAnyOrder(
                        tuple("Put", 300L, 0L),
                        tuple("Range", 1L, 300L),
                        tuple("RangeStream", 1L, 300L),
                        tuple("Txn", 1L, 300L));
        assertThat(rows(member).stream().mapToLong(CostRow::getTxnReads).sum()).isEqualTo(1);
    }

    @Test
    void countsWrittenBytesDeletedKeysAndErrors() throws IOException {
        start();
        for (String key : List.of("/a/1", "/a/2", "/b/1", "/b/2", "/b/3")) {
            member.put(key, "v".repeat(1000)).response();
        }
        call(EtcdMethods.KV_PUT, "key: '/c/1' value: 'refused' lease: 404");
        long revision = DeleteRangeResponse.parseFrom(call(EtcdMethods.KV_DELETE_RANGE, "key: '/a/' range_end: '/a0'")
                        .response())
                .getHeader()
                .getRevision();
        call(
                EtcdMethods.KV_TXN,
                "success { request_txn { success { request_delete_range { key: '/b/' range_end: '/b0' } } } }");

        assertThat(rows(member))
                .extracting(
                        row -> row.getMethod() + " " + row.getPrefix().toStringUtf8(),
                        row -> row.getWrittenBytes() / 1000,
                        CostRow::getErrors,
                        CostRow::getDeletedKeys,
                        CostRow::getDeleteRevision)
                .contains(
                        tuple("Put /a/", 2L, 0L, 0L, 0L),
                        tuple("Put /c/", 0L, 1L, 0L, 0L),
                        tuple("DeleteRange /a/", 0L, 0L, 2L, revision),
                        tuple("Txn /b/", 0L, 0L, 3L, revision + 1));
    }

    @Test
    void recordsTheMainErrorOfCallsAndWatches() throws IOException {
        start();
        for (int i = 0; i < 3; i++) {
            member.put("/app/key", "v").response();
            call(EtcdMethods.KV_PUT, "key: '/app/key' lease: 404");
        }
        call(EtcdMethods.KV_PUT, "key: '/app/missing' ignore_value: true");
        call(EtcdMethods.KV_COMPACT, "revision: 3");
        RecordedCall watch = member.begin(
                EtcdMethods.WATCH,
                request(EtcdMethods.WATCH, "create_request { key: '/app/key' start_revision: 1 }"),
                headers);
        cluster.runUntil("the watch is canceled", () -> watch.messages().size() == 2);

        assertThat(rows(member))
                .filteredOn(row -> row.getErrors() > 0)
                .extracting(CostRow::getMethod, CostRow::getErrors, CostRow::getMainError)
                .containsExactlyInAnyOrder(
                        tuple("Put", 4L, "etcdserver: requested lease not found"),
                        tuple("Watch", 1L, "etcdserver: mvcc: required revision has been compacted"));
    }

    @Test
    void chargesALoginToTheUserThatItNames() throws IOException {
        start();
        call(EtcdMethods.AUTH_USER_ADD, "name: 'root' password: 'pw'");
        call(EtcdMethods.AUTH_USER_GRANT_ROLE, "user: 'root' role: 'root'");
        call(EtcdMethods.AUTH_ENABLE, "");
        logIn("root");
        call(EtcdMethods.AUTHENTICATE, "name: 'ann' password: 'wrong'");

        assertThat(rows(member))
                .filteredOn(row -> row.getMethod().equals("Authenticate"))
                .extracting(CostRow::getUser, CostRow::getErrors)
                .containsExactlyInAnyOrder(tuple("root", 0L), tuple("ann", 1L));
    }

    @Test
    void countsSlowCallsAndTheirSeconds() throws IOException {
        start();
        member.put("/app/key", "fast").response();
        for (int i = 0; i < 3; i++) {
            member.data
                    .host
                    .disk()
                    .stallSyncsUntil(
                            cluster.simulation.now() + Duration.ofMillis(300).toNanos());
            member.put("/app/key", "slow").response();
            cluster.run(Duration.ofSeconds(1));
        }

        assertThat(rows(member))
                .filteredOn(row -> row.getMethod().equals("Put"))
                .extracting(CostRow::getCalls, CostRow::getSlowCalls, row -> Long.bitCount(row.getSlowSeconds()))
                .containsExactly(tuple(4L, 3L, 3));
    }

    @Test
    void recordsEachLargeDeletionWithTheKeysBeforeAndAfter() throws IOException {
        start();
        call(EtcdMethods.LEASE_GRANT, "ID: 7 TTL: 45");
        for (int i = 0; i < 60; i++) {
            member.put("/app/conf/a/" + i, "v").response();
            member.put("/app/conf/b/" + i, "v").response();
            call(EtcdMethods.KV_PUT, "key: '/nodes/" + i + "' lease: 7");
        }
        cluster.run(Duration.ofSeconds(40));
        call(EtcdMethods.KV_DELETE_RANGE, "key: '/app/conf/a/0'");
        long revision = DeleteRangeResponse.parseFrom(
                        call(EtcdMethods.KV_DELETE_RANGE, "key: '/app/conf/a/' range_end: '/app/conf/a0'")
                                .response())
                .getHeader()
                .getRevision();
        for (int i = 0; i < 30; i++) {
            member.put("/jobs/" + i, "v").response();
        }
        for (int i = 0; i < 30; i++) {
            call(EtcdMethods.KV_DELETE_RANGE, "key: '/jobs/" + i + "'");
        }
        cluster.run(Duration.ofSeconds(10));

        List<KeyDeletion> deletions = list(member, "").getMinutesList().stream()
                .flatMap(minute -> minute.getVitals().getDeletionsList().stream())
                .toList();
        assertThat(deletions)
                .extracting(
                        each -> each.getPrefix().toStringUtf8(),
                        KeyDeletion::getRevisions,
                        KeyDeletion::getKeysBefore,
                        KeyDeletion::getKeysAfter,
                        KeyDeletion::getYoungKeys,
                        KeyDeletion::getLease)
                .contains(
                        tuple("/app/conf/a/", 1L, 59L, 0L, 0L, 0L),
                        tuple("/jobs/", 30L, 30L, 0L, 30L, 0L),
                        tuple("/nodes/", 1L, 60L, 0L, 0L, 7L));
        assertThat(deletions.getFirst().getLeaseClient()).isNotEmpty();
        assertThat(deletions).extracting(KeyDeletion::getFirstRevision).contains(revision);
    }

    @Test
    void chargesOpenWatchesAndLeasesToTheirUserAndRequiresRoot() throws IOException {
        start();
        for (String user : List.of("root", "ann")) {
            call(EtcdMethods.AUTH_USER_ADD, "name: '" + user + "' password: 'pw'");
        }
        call(EtcdMethods.AUTH_USER_GRANT_ROLE, "user: 'root' role: 'root'");
        call(EtcdMethods.AUTH_ROLE_ADD, "name: 'app'");
        call(
                EtcdMethods.AUTH_ROLE_GRANT_PERMISSION,
                "name: 'app' perm { permType: READWRITE key: '/app/' range_end: '/app0' }");
        call(EtcdMethods.AUTH_USER_GRANT_ROLE, "user: 'ann' role: 'app'");
        call(EtcdMethods.AUTH_ENABLE, "");
        logIn("ann");
        RecordedCall ended = watch();
        watch();
        watch();
        ended.cancel();
        for (int id = 1; id <= 4; id++) {
            call(EtcdMethods.LEASE_GRANT, "ID: " + id + " TTL: " + (id == 1 ? 5 : 600));
        }
        call(EtcdMethods.LEASE_REVOKE, "ID: 2");
        cluster.run(Duration.ofSeconds(10));
        assertThat(call(EtcdMethods.COSTS_LIST, "").text()).contains("permission denied");

        logIn("root");

        assertThat(list(member, "").getMinutesList().getLast().getRowsList())
                .filteredOn(row -> row.getWatches() + row.getLeases() > 0)
                .extracting(
                        CostRow::getUser,
                        row -> row.getPrefix().toStringUtf8(),
                        CostRow::getWatches,
                        CostRow::getLeases)
                .containsExactlyInAnyOrder(tuple("ann", "/app/", 2L, 0L), tuple("ann", "", 0L, 2L));
    }

    @Test
    void countsARelayedCallOnce() throws IOException {
        cluster.close();
        cluster = new SimulatedCluster(3, ClusterOptions.DEFAULT);
        start();
        Machine follower = cluster.followers().getFirst();
        follower.data
                .host
                .disk()
                .stallSyncsUntil(
                        cluster.simulation.now() + Duration.ofMinutes(1).toNanos());
        member.put("ballast", "").response();
        cluster.run(Duration.ofSeconds(3));

        follower.put("/relayed/key", "v").response();

        assertThat(follower.metric("quoin_relayed_requests_total")).isEqualTo(1);
        ToLongFunction<CostRow> relayed =
                row -> row.getPrefix().toStringUtf8().equals("/relayed/") ? row.getCalls() : 0;
        assertThat(rows(member).stream().mapToLong(relayed).sum()).isEqualTo(1);
        assertThat(rows(follower).stream().mapToLong(relayed).sum()).isZero();
        assertThat(list(follower, "").getMinutesList().getLast().getVitals().getStatesList())
                .contains("impaired");
    }

    @Test
    void keepsTwoHoursByMinute() throws IOException {
        start();
        member.put("/old/key", "v").response();
        cluster.run(Duration.ofMinutes(100));
        member.put("/new/key", "v").response();
        assertThat(rows(member))
                .extracting(row -> row.getPrefix().toStringUtf8())
                .contains("/old/", "/new/");

        cluster.run(Duration.ofMinutes(30));

        List<CostMinute> minutes = list(member, "").getMinutesList();
        assertThat(minutes).hasSize(121);
        assertThat(minutes.subList(0, 120)).allSatisfy(minute -> {
            assertThat(minute.getStartMillis() % 60_000).isLessThan(1000);
            assertThat(minute.getDurationMillis()).isBetween(59_000L, 61_000L);
        });
        assertThat(minutes.getLast().getVitals().getKeys()).isEqualTo(2);
        assertThat(rows(member))
                .extracting(row -> row.getPrefix().toStringUtf8())
                .contains("/new/")
                .doesNotContain("/old/");
        assertThat(list(member, "max_age_millis: 60000").getMinutesCount()).isEqualTo(2);
    }

    @Test
    void selectsTheGroupingAndTheMinutes() throws IOException {
        start();
        for (int minute = 0; minute < 5; minute++) {
            member.put("/app/key", "v").response();
            cluster.run(Duration.ofMinutes(1));
        }
        CostListRequest request = CostListRequest.newBuilder()
                .setBy(CostListRequest.Grouping.METHOD)
                .setFromNumber(2)
                .setMaxAgeMillis(Duration.ofHours(1).toMillis())
                .build();

        List<CostMinute> minutes = CostListResponse.parseFrom(
                        member.call(EtcdMethods.COSTS_LIST, request, headers).response())
                .getMinutesList();

        assertThat(minutes.getFirst().getNumber()).isEqualTo(2);
        assertThat(minutes.getFirst().getRowsList())
                .extracting(CostRow::getMethod, row -> row.getPrefix().size(), CostRow::getCalls)
                .containsExactly(tuple("Put", 0, 1L));
    }

    @Test
    void tuningTurnsTheCountingOff() throws IOException {
        cluster.knobs = "core.cost-table=off";
        start();
        member.put("/app/key", "v").response();

        assertThat(list(member, "").getDisabled()).isTrue();
        assertThat(rows(member)).isEmpty();
    }

    private RecordedCall watch() throws IOException {
        RecordedCall watch = member.begin(
                EtcdMethods.WATCH,
                request(EtcdMethods.WATCH, "create_request { key: '/app/' range_end: '/app0' }"),
                headers);
        cluster.runUntil("the watch is created", () -> !watch.messages().isEmpty());
        return watch;
    }

    private void logIn(String user) throws IOException {
        RecordedCall login = call(EtcdMethods.AUTHENTICATE, "name: '" + user + "' password: 'pw'");
        headers =
                Map.of("token", AuthenticateResponse.parseFrom(login.response()).getToken());
    }

    private RecordedCall call(EtcdMethods method, String text) throws IOException {
        return member.call(method, request(method, text), headers);
    }

    private static Message request(EtcdMethods method, String text) throws IOException {
        Message.Builder request = method.request().newBuilderForType();
        TextFormat.merge(text, request);
        return request.build();
    }

    private CostListResponse list(Machine machine, String text) throws IOException {
        return CostListResponse.parseFrom(
                machine.call(EtcdMethods.COSTS_LIST, request(EtcdMethods.COSTS_LIST, text), headers)
                        .response());
    }

    private List<CostRow> rows(Machine machine) throws IOException {
        return list(machine, "").getMinutesList().stream()
                .flatMap(minute -> minute.getRowsList().stream())
                .toList();
    }
}
