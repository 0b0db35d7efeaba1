package dev.quoin.tests.simulated.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.core.membership.ClusterOptions;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.LeaseKeepAliveRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import dev.quoin.tests.simulated.fixture.SimulatedCluster;
import dev.quoin.tests.simulated.fixture.SimulatedCluster.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Compares the outcome of each kind of call, for each kind of client and each fault, with a transcript. Client
 * libraries depend on the exact errors. {@code -Dquoin.page.write=true} rewrites the transcript.
 */
class ClientOutcomesTest {
    private static final Path TRANSCRIPT = Path.of("src/test/resources/client-outcomes.txt");
    private static final ByteString KEY = ByteString.copyFromUtf8("key");
    private static final RangeRequest GET =
            RangeRequest.newBuilder().setKey(KEY).build();
    private static final Message EMPTY = Empty.getDefaultInstance();
    private static final Map<String, String> SHORT_TEXTS = Map.of(
            "there is no connection available", "no connection",
            "etcdserver: this member cannot keep up with the cluster; use another member", "cannot keep up",
            "etcdserver: request timed out", "timed out",
            "etcdserver: no leader", "no leader",
            "etcdserver: authentication is not enabled", "served");

    /** Other libraries and etcd's Go client, each without and with the header that requires a leader. */
    private static final List<Map<String, String>> CLIENTS = List.of(
            Map.of(),
            Map.of("hasleader", "true"),
            Map.of("client-api-version", "3.7"),
            Map.of("client-api-version", "3.7", "hasleader", "true"));

    private static final List<Sample> LASTING = List.of(
            new Sample(
                    "watch",
                    EtcdMethods.WATCH,
                    WatchRequest.newBuilder()
                            .setCreateRequest(WatchCreateRequest.newBuilder().setKey(KEY))
                            .build()),
            new Sample(
                    "renewals",
                    EtcdMethods.LEASE_KEEP_ALIVE,
                    LeaseKeepAliveRequest.newBuilder().setID(1).build()),
            new Sample("observe", EtcdMethods.ELECTION_OBSERVE, EMPTY),
            new Sample("health watch", EtcdMethods.HEALTH_WATCH, EMPTY));

    private static final List<Sample> SHORT = List.of(
            new Sample("status", EtcdMethods.MAINTENANCE_STATUS, EMPTY),
            new Sample("health check", EtcdMethods.HEALTH_CHECK, EMPTY),
            new Sample("alarm list", EtcdMethods.MAINTENANCE_ALARM, EMPTY),
            new Sample(
                    "serializable get",
                    EtcdMethods.KV_RANGE,
                    GET.toBuilder().setSerializable(true).build()),
            new Sample("get", EtcdMethods.KV_RANGE, GET),
            new Sample(
                    "put",
                    EtcdMethods.KV_PUT,
                    PutRequest.newBuilder().setKey(KEY).build()),
            new Sample("first login", EtcdMethods.AUTHENTICATE, EMPTY),
            new Sample("repeated login", EtcdMethods.AUTHENTICATE, EMPTY),
            new Sample("move leader", EtcdMethods.MAINTENANCE_MOVE_LEADER, EMPTY),
            new Sample("range stream", EtcdMethods.KV_RANGE_STREAM, GET),
            new Sample("snapshot", EtcdMethods.MAINTENANCE_SNAPSHOT, EMPTY));

    private final StringBuilder transcript = new StringBuilder();

    private record Sample(String name, EtcdMethods method, Message request) {}

    private record Row(String name, List<RecordedCall> calls) {}

    @Test
    void outcomesMatchTranscript() throws IOException {
        observe("healthy", 1000, Incident::unharmed);
        observe("hung log", 3000, Incident::hangLog);
        observe("stopped applying", 2000, Incident::stopApplying);
        observe("stopped applying", 6000, Incident::stopApplying);
        observe("full volume", 15_000, Incident::fill);
        observe(
                "full volume and hung log",
                6000,
                incident -> incident.fill().run(15_000).hangLog());
        observe("no other member runs", 2500, Incident::killOthers);
        observe("no other member runs", 6000, Incident::killOthers);
        observe("stopping", 1000, Incident::beginStop);
        observe("stopped", 1000, Incident::stop);
        for (int millis : List.of(2500, 6400, 11_400)) {
            observe("isolated", millis, Incident::isolate);
        }
        observe(
                "stopped applying, then isolated",
                2500,
                incident -> incident.stopApplying().run(6000).isolate());

        if (Boolean.getBoolean("quoin.page.write")) {
            Files.writeString(TRANSCRIPT, transcript);
        }
        assertThat(transcript.toString()).isEqualTo(Files.readString(TRANSCRIPT));
    }

    private void observe(String title, int millis, Function<Incident, Incident> fault) {
        Incident incident = new Incident();
        List<Row> rows = new ArrayList<>();
        LASTING.forEach(sample -> rows.add(incident.begin("open ", sample)));
        fault.apply(incident.run(500)).run(millis);
        double relayed = incident.member.metric("quoin_relayed_requests_total");
        LASTING.forEach(sample -> rows.add(incident.begin("new ", sample)));
        SHORT.forEach(sample -> rows.add(incident.begin("", sample)));
        incident.run(400);

        transcript.append("# %s for %d ms: %d calls relayed\n"
                .formatted(title, millis, (long) (incident.member.metric("quoin_relayed_requests_total") - relayed)));
        for (Row row : rows) {
            transcript
                    .append(row.name)
                    .append(": ")
                    .append(row.calls.stream().map(ClientOutcomesTest::outcome).collect(Collectors.joining(" | ")))
                    .append('\n');
        }
    }

    private static String outcome(RecordedCall call) {
        String result = call.isEnded() ? SHORT_TEXTS.getOrDefault(call.text(), call.text()) : "open";
        return (call.isOk() ? "served" : result)
                + (call.wasUnprocessed() ? ", unprocessed" : call.wasSentAway() ? ", drained" : "");
    }

    /** A cluster in which one follower has a fault. */
    private static final class Incident {
        private final SimulatedCluster cluster = new SimulatedCluster(3, ClusterOptions.DEFAULT).start();
        private final Machine leader = cluster.leader();
        private final Machine member = cluster.followers().getFirst();

        Incident() {
            cluster.network.orderByDeparture();
            run(2000);
        }

        Row begin(String prefix, Sample sample) {
            List<RecordedCall> calls = new ArrayList<>();
            for (Map<String, String> client : CLIENTS) {
                Map<String, String> headers = new HashMap<>(client);
                if (sample.name.equals("repeated login")) {
                    headers.put("token", "old.1");
                }
                calls.add(member.begin(sample.method, sample.request, headers));
            }
            return new Row(prefix + sample.name, calls);
        }

        Incident run(int millis) {
            cluster.run(Duration.ofMillis(millis));
            return this;
        }

        Incident unharmed() {
            return this;
        }

        Incident hangLog() {
            member.data.host.disk().stallSyncsUntil(Long.MAX_VALUE / 2);
            leader.put("ballast", "").response();
            return this;
        }

        /** Writes more than the member can apply ahead of its hung log. */
        Incident stopApplying() {
            hangLog().run(3000);
            for (int i = 0; i < 20; i++) {
                leader.put("ballast", "x".repeat(1 << 20)).response();
            }
            return this;
        }

        Incident beginStop() {
            member.node().beginStop();
            return this;
        }

        Incident stop() {
            member.node().endStreams(() -> {});
            return this;
        }

        Incident fill() {
            member.data.host.disk().setCapacity(member.data.host.disk().used() + (1 << 20));
            return this;
        }

        Incident killOthers() {
            for (Machine other : cluster.machines) {
                if (other != member) {
                    other.kill();
                    cluster.network.reportExit(other.id(), member.id());
                }
            }
            return this;
        }

        Incident isolate() {
            cluster.network.isolate(
                    member.id(), cluster.machines.stream().map(Machine::id).toList());
            return this;
        }
    }
}
