package dev.quoin.tests.compat.v2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.ProcessCluster;
import dev.quoin.tests.harness.ServerProgram;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the requests from the etcd v2 demos on three members. If {@code QUOIN_PEER_V2_BIN} names a directory with etcd
 * and etcdctl 3.3, also compares the responses and command output with that version.
 */
class V2ApiIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String PEER = System.getenv().getOrDefault("QUOIN_PEER_V2_BIN", "");

    /** The requests to send. Each consists of a method, a path and an optional form body. */
    private static final List<String> REQUESTS = List.of(
            "GET /v2/keys",
            "GET /v2/keys/none",
            "PUT /v2/keys/message value=Hello+w%C3%B6rld",
            "PUT /v2/keys/message value=again",
            "GET /v2/keys/message",
            "GET /v2/keys/message/below",
            "PUT /v2/keys/message/below value=x",
            "PUT /v2/keys/message?prevValue=other value=x",
            "PUT /v2/keys/message?prevValue=again value=swapped",
            "PUT /v2/keys/message?prevIndex=1 value=x",
            "PUT /v2/keys/message?prevExist=false value=x",
            "PUT /v2/keys/none?prevExist=true value=x",
            "PUT /v2/keys/message?prevExist=true value=updated",
            "PUT /v2/keys/message prevValue=",
            "PUT /v2/keys/message ttl=soon",
            "PUT /v2/keys/message prevIndex=x",
            "PUT /v2/keys/message refresh=true",
            "PUT /v2/keys/message refresh=true&ttl=100&value=x",
            "PUT /v2/keys/message refresh=true&ttl=100",
            "PUT /v2/keys/message value=x&noValueOnSuccess=true",
            "GET /v2/keys/message?recursive=perhaps",
            "PUT /v2/keys/message wait=true",
            "PUT /v2/keys/deep/down/file value=1",
            "PUT /v2/keys/deep/_hidden value=1",
            "PUT /v2/keys/deep-er value=1",
            "GET /v2/keys/deep?sorted=true",
            "GET /v2/keys/?recursive=true&sorted=true",
            "PUT /v2/keys/deep value=1",
            "PUT /v2/keys/dir dir=true",
            "PUT /v2/keys/dir dir=true",
            "PUT /v2/keys/dir dir=true&ttl=100&prevExist=true",
            "POST /v2/keys/queue value=first",
            "POST /v2/keys/queue value=second",
            "GET /v2/keys/queue?recursive=true&sorted=true",
            "DELETE /v2/keys/deep",
            "DELETE /v2/keys/deep?dir=true",
            "DELETE /v2/keys/dir?dir=true",
            "DELETE /v2/keys/message?prevValue=other",
            "DELETE /v2/keys/message?prevValue=x",
            "DELETE /v2/keys/message",
            "DELETE /v2/keys/deep?recursive=true",
            "DELETE /v2/keys/?recursive=true",
            "PUT /v2/keys/ value=x",
            "GET /v2/keys/?recursive=true&sorted=true",
            "GET /v2/members/nobody",
            "GET /v2/stats/none");

    private static final List<String> COMMANDS = List.of(
            "mk /a/b one",
            "mk /a/b two",
            "set /a/c three",
            "get /a/c",
            "get /none",
            "update /a/c four",
            "set --swap-with-value four /a/c five",
            "set --swap-with-value four /a/c six",
            "mkdir /a/d",
            "setdir /a/e",
            "updatedir --ttl 100 /a/e",
            "ls --sort /",
            "ls --recursive -p --sort /",
            "rm /a/d",
            "rmdir /a/d",
            "rm --with-value five /a/c",
            "rm --recursive /a",
            "ls --sort /");

    @TempDir
    Path folder;

    private final List<Node> nodes = new ArrayList<>();

    @BeforeEach
    void requireQuoin() {
        assumeTrue(ServerProgram.underTest().isQuoin(), "only Quoin has the v2 plugin");
    }

    @AfterEach
    void close() {
        nodes.forEach(Node::close);
    }

    @Test
    void demoRequestsWorkOnEveryMemberAndAfterLeaderFailure() throws Exception {
        startThree();
        for (Node node : nodes) {
            assertThat(names(V2Client.json(V2Client.ask(node, "GET", "/v2/members", ""))))
                    .containsExactlyInAnyOrder("m0", "m1", "m2");
        }
        HttpResponse<String> written = V2Client.ask(nodes.getFirst(), "PUT", "/v2/keys/message", "value=Hello");
        assertThat(written.statusCode()).isEqualTo(201);
        assertThat(written.headers().firstValue("X-Etcd-Index")).isPresent();
        nodes.forEach(node -> assertThat(message(node)).isEqualTo("Hello"));
        String index = written.headers().firstValue("X-Etcd-Index").orElseThrow();
        CompletableFuture<HttpResponse<String>> waiting = CompletableFuture.supplyAsync(() -> V2Client.ask(
                nodes.getLast(),
                "GET",
                "/v2/keys/?wait=true&recursive=true&waitIndex=" + (Long.parseLong(index) + 1),
                ""));
        V2Client.ask(nodes.get(1), "PUT", "/v2/keys/other/message", "value=seen&ttl=30");
        JsonObject seen = V2Client.json(waiting.get());
        assertThat(seen.get("action").getAsString()).isEqualTo("set");
        assertThat(seen.getAsJsonObject("node").get("key").getAsString()).isEqualTo("/other/message");
        requireHealth("cluster is healthy", 0);
        Node leader = nodes.stream().filter(V2ApiIT::leads).findFirst().orElseThrow();
        leader.kill();
        nodes.remove(leader);
        V2Client.ask(nodes.getFirst(), "PUT", "/v2/keys/message", "value=still+here");
        nodes.forEach(node -> assertThat(message(node)).isEqualTo("still here"));
        requireHealth("cluster is degraded", 5);
    }

    private void startThree() {
        nodes.addAll(ProcessCluster.of(folder, 3)
                .flag("--transport", "grpc,http,v2")
                .launch()
                .nodes());
        nodes.forEach(Node::awaitReady);
    }

    private NodeSpec spec(Ports ports, String name) {
        return NodeSpec.on(ports, ServerProgram.underTest(), folder.resolve(name))
                .flag("--transport", "grpc,http,v2");
    }

    private static List<String> names(JsonObject members) {
        return members.getAsJsonArray("members").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .map(member -> member.get("name").getAsString())
                .toList();
    }

    private static String message(Node node) {
        return V2Client.json(V2Client.ask(node, "GET", "/v2/keys/message?quorum=true", ""))
                .getAsJsonObject("node")
                .get("value")
                .getAsString();
    }

    private static boolean leads(Node node) {
        return V2Client.json(V2Client.ask(node, "GET", "/v2/stats/self", ""))
                .get("state")
                .getAsString()
                .equals("StateLeader");
    }

    private void requireHealth(String verdict, int code) {
        if (!PEER.isEmpty()) {
            CommandResult health = etcdctl(nodes.getFirst(), "cluster-health");
            assertThat(health.text()).contains(verdict);
            assertThat(health.exitCode()).isEqualTo(code);
        }
    }

    @Test
    void responsesMatchEtcd33() {
        assumeTrue(!PEER.isEmpty(), "no etcd 3.3 to compare with: name its folder in QUOIN_PEER_V2_BIN");
        Node ours = spec(Ports.free(), "ours").start();
        nodes.add(ours);
        Node theirs = startTheirs();
        nodes.add(theirs);
        List<String> expected =
                REQUESTS.stream().map(r -> r + "\n  " + ask(theirs, r)).toList();
        assertThat(REQUESTS.stream().map(r -> r + "\n  " + ask(ours, r)).toList())
                .containsExactlyElementsOf(expected);
        List<String> printed =
                COMMANDS.stream().map(c -> c + "\n  " + run(theirs, c)).toList();
        assertThat(COMMANDS.stream().map(c -> c + "\n  " + run(ours, c)).toList())
                .containsExactlyElementsOf(printed);
    }

    /** Starts etcd 3.3, which logs a different readiness message than later versions. */
    private Node startTheirs() {
        Node node = NodeSpec.of(
                        new ServerProgram(ServerProgram.Kind.ETCD, Path.of(PEER, "etcd")), folder.resolve("theirs"))
                .launch();
        node.log().awaitLine(line -> line.contains("ready to serve client requests"), TIMEOUT, "that it serves");
        return node;
    }

    private static String ask(Node node, String request) {
        String[] parts = request.split(" ", 3);
        return V2Client.comparable(V2Client.ask(node, parts[0], parts[1], parts.length < 3 ? "" : parts[2]));
    }

    private static String run(Node node, String command) {
        CommandResult result = etcdctl(node, command.split(" "));
        return (result + "").replaceAll("\\[\\d+]|/\\d{20}", "[index]");
    }

    private static CommandResult etcdctl(Node node, String... words) {
        List<String> all = new ArrayList<>(List.of(
                Path.of(PEER, "etcdctl").toString(),
                "--endpoints=" + node.ports().clientUrl()));
        all.addAll(List.of(words));
        assertThat(Files.isExecutable(Path.of(all.getFirst()))).isTrue();
        return new Command(all).with("ETCDCTL_API", "2").run("", TIMEOUT);
    }
}
