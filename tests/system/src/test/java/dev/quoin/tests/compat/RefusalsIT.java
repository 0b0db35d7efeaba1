package dev.quoin.tests.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.MemberAddRequest;
import dev.quoin.protocol.rpc.MemberAddResponse;
import dev.quoin.protocol.rpc.StatusRequest;
import dev.quoin.protocol.rpc.StatusResponse;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.Poll;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs one table of starts, joins, imports and restores on etcd and on Quoin. If etcd serves, so must Quoin, except for
 * the rows under "Refused starts" in docs/developers/protocol-differences.md. Inputs that both accept share rows, to
 * save starts.
 */
class RefusalsIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    /** Changes a working single member. */
    interface Input {
        void apply(Attempt attempt) throws IOException;
    }

    static Stream<Arguments> rows() {
        return Stream.of(urls(), values(), files(), directories(), clusters()).flatMap(List::stream);
    }

    private static List<Arguments> urls() {
        return List.of(
                bothServe("equal URLs with other texts", a -> a.flags("--initial-cluster=node=" + a.mappedPeerUrl())),
                bothServe(
                        "the default initial cluster beside a name",
                        a -> a.flags("--initial-cluster=default=http://localhost:2380")),
                bothServe(
                        "empty advertised URLs",
                        a -> a.flags(
                                "--initial-advertise-peer-urls=",
                                "--advertise-client-urls=",
                                "--initial-cluster=node=http://localhost:2380")),
                bothServe("a user in a URL", a -> a.flags("--advertise-client-urls=http://u:p@127.0.0.1:1")),
                bothServe(
                        "an invalid initial cluster at a restart", a -> a.run().flags("--initial-cluster=node=")),
                bothServe(
                        "discovery at a restart",
                        a -> a.run()
                                .flags(
                                        "--initial-cluster=",
                                        "--initial-cluster-state=existing",
                                        "--discovery-token=t",
                                        "--discovery-user=u",
                                        "--discovery-endpoints="
                                                + a.member.ports().clientEndpoint())
                                .variables("ETCD_DISCOVERY=" + a.member.ports().clientUrl())),
                bothExit(
                        "localhost beside its address",
                        "missing from",
                        a -> a.flags("--initial-cluster=node=http://localhost:"
                                + a.member.ports().peer())),
                bothExit("an invalid initial cluster", "URL scheme", a -> a.flags("--initial-cluster=node=")),
                bothExit("another name", "couldn't find local name", a -> a.flags("--name=other")),
                bothExit("a listen URL with a name", "expected IP", a -> a.flags("--listen-peer-urls=http://a:1")),
                onlyQuoinExits("an invalid port", "invalid port", a -> a.flags("--advertise-client-urls=http://a:")),
                onlyQuoinExits("v2 discovery without data", "v2 discovery", a -> {
                    a.member.without("--initial-cluster");
                    a.variables("ETCD_DISCOVERY=" + a.member.ports().clientUrl());
                }));
    }

    private static List<Arguments> values() {
        return List.of(
                bothServe(
                        "empty and zero values",
                        a -> a.flags(
                                "--log-level=",
                                "--log-format=",
                                "--metrics=",
                                "--auto-compaction-retention=",
                                "--snapshot-count=0",
                                "--max-concurrent-streams=0",
                                "--version=false")),
                bothServe(
                        "large values",
                        a -> a.flags(
                                "--max-txn-ops=4294967295",
                                "--max-request-bytes=1073741824",
                                "--max-wals=4294967295",
                                "--max-learners=4294967295",
                                "--snapshot-count=18446744073709551615",
                                "--snapshot-catchup-entries=18446744073709551615",
                                "--auth-token-ttl=99999999999",
                                "--auto-compaction-retention=1000000")),
                bothServe(
                        "unusual values",
                        a -> a.flags(
                                "--log-level=INFO",
                                "--metrics=Extensive",
                                "--auto-compaction-mode=revision",
                                "--auto-compaction-retention=1h",
                                "--feature-gates=LeaseCheckpoint=false,StopGRPCServiceOnDefrag=true",
                                "--enable-log-rotation=true",
                                "--log-outputs=" + a.home.resolve("logs/member.log"))),
                bothServe(
                        "variables of scripts and of older releases",
                        a -> a.variables(
                                        "ETCD_LOG=/var/log/etcd.log",
                                        "ETCD_AUTH=true",
                                        "ETCD_EXPERIMENTAL_INITIAL_CORRUPT_CHECK=true",
                                        "ETCD_EXPERIMENTAL_MAX_LEARNERS=2")
                                .flags("--feature-gates=CompactHashCheck=true", "--max-learners=3")),
                bothServe(
                        "TLS files that no URL uses",
                        a -> a.flags("--cert-file=missing", "--key-file=missing", "--peer-client-cert-file=missing")),
                bothExit("a variable beside its flag", "conflicting", a -> a.variables("ETCD_NAME=node")),
                bothExit("an unknown flag", "not defined", a -> a.flags("--no-such-flag=1")),
                bothExit(
                        "missing peer files",
                        "missing",
                        a -> a.flags("--peer-cert-file=missing", "--peer-key-file=missing")),
                onlyQuoinExits("--config", "--config-file", a -> a.flags("--config=etcd.yaml")),
                onlyQuoinExits("a negative retention", "negative", a -> a.flags("--auto-compaction-retention=-1h")),
                onlyQuoinExits("no operation in a transaction", "at least 1", a -> a.flags("--max-txn-ops=0")),
                onlyQuoinExits("an unknown backend", "bolt", a -> a.variables("ETCD_BACKEND=bolt")));
    }

    private static List<Arguments> files() {
        return List.of(
                bothServe("a file with leftovers of templates", a -> a.configure("""
                        initial-corrupt-check: true
                        Log-Level: warn
                        metrics: extensive
                        metrics: basic
                        proxy: false
                        <<: {snapshot-count: 100}
                        self-signed-cert-validity: 0
                        client-transport-security: {auto-tls: true, skip-client-san-verification: true}
                        ---
                        name: node
                        """)),
                onlyQuoinExits("a later document", "sets wal-dir", a -> a.configure("---\nwal-dir: log")),
                onlyQuoinExits("a repeated key", "sets name", a -> a.configure("name: other")),
                onlyQuoinExits("the key of a missing plugin", "unknown key: ldap-url", a -> a.configure("ldap-url: x")),
                onlyQuoinExits("a misspelled directory", "unknown key: wal_dir", a -> a.configure("wal_dir: log")),
                onlyQuoinExits(
                        "a misspelled security key",
                        "unknown key",
                        a -> a.configure("client-transport-security: {client-cert-auht: true}")),
                onlyQuoinExits(
                        "only the removed key for a CA",
                        "--trusted-ca-file",
                        a -> a.configure("client-transport-security: {ca-file: ca.crt}")));
    }

    private static List<Arguments> directories() {
        return List.of(
                bothServe("other files in the data directory", a -> {
                    a.create("new_member_envs", "snapshot.db", "member.old/snap/db", "backup/old.db");
                    Files.createDirectories(a.data.resolve("member/snap"));
                    a.flags("--log-outputs=" + a.data.resolve("member.log"));
                }),
                bothServe("an import beside other files", a -> {
                    a.runEtcd().create("member/wal/README", "snapshot.db");
                    a.variables("QUOIN_IMPORT_ETCD_DATA=true");
                }),
                bothExit("the directory of a v2 proxy", "proxy", a -> a.create("proxy/cluster")),
                onlyQuoinExits("etcd's data without an import", "--import-etcd-data", Attempt::runEtcd),
                onlyQuoinExits("a member one level higher", "--data-dir=", a -> {
                    a.create("member/snap/db");
                    a.flags("--data-dir=" + a.data.resolve("default"));
                }),
                onlyQuoinExits("a member one level lower", "--data-dir=", a -> a.create("default/member/snap/db")));
    }

    private static List<Arguments> clusters() {
        return List.of(
                bothServe("a join with equal URLs and a file of variables", Attempt::prepareJoin),
                bothServe("a restore with equal URLs and repeated flags", Attempt::restore),
                bothExit("a join without peers", "cannot fetch", a -> a.flags("--initial-cluster-state=existing")));
    }

    private static Arguments bothServe(String name, Input input) {
        return Arguments.argumentSet(name, input, true, "");
    }

    private static Arguments bothExit(String name, String message, Input input) {
        return Arguments.argumentSet(name, input, false, message);
    }

    private static Arguments onlyQuoinExits(String name, String message, Input input) {
        return Arguments.argumentSet(name, input, true, message);
    }

    @ParameterizedTest
    @MethodSource("rows")
    void quoinServesOrNamesTheReason(Input input, boolean etcdServes, String refusal) throws IOException {
        assumeTrue(Peer.findOfServedVersion().isPresent(), Peer.tooOld());
        Peer etcd = Peer.findOfServedVersion().orElseThrow();
        ServerProgram quoin = ServerProgram.underTest();

        try (Attempt attempt = new Attempt(etcd, etcd.server(), directory.resolve("etcd"))) {
            input.apply(attempt);
            assertThat(attempt.serves()).as("etcd: %s", attempt.log()).isEqualTo(etcdServes);
        }
        try (Attempt attempt = new Attempt(etcd, quoin, directory.resolve("quoin"))) {
            input.apply(attempt);
            assertThat(attempt.serves()).as("Quoin: %s", attempt.log()).isEqualTo(refusal.isEmpty());
            assertThat(attempt.log()).contains(refusal);
        }
    }

    /** One program's run of a row. */
    static final class Attempt implements AutoCloseable {
        private final Peer etcd;
        private final Path home;
        private final Path data;
        private final NodeSpec member;
        private final List<Node> started = new ArrayList<>();

        Attempt(Peer etcd, ServerProgram program, Path home) throws IOException {
            this.etcd = etcd;
            this.home = Files.createDirectory(home);
            data = home.resolve("data");
            member = NodeSpec.of(program, data);
        }

        Attempt flags(String... flags) {
            Stream.of(flags).map(flag -> flag.split("=", 2)).forEach(parts -> member.flag(parts[0], parts[1]));
            return this;
        }

        Attempt variables(String... variables) {
            Stream.of(variables).map(pair -> pair.split("=", 2)).forEach(pair -> member.environment(pair[0], pair[1]));
            return this;
        }

        /** Uses a configuration file, which has no advertised client URL. */
        void configure(String more) throws IOException {
            String text = """
                    name: node
                    data-dir: %s
                    listen-client-urls: %s
                    listen-peer-urls: %s
                    """.formatted(
                            data, member.ports().clientUrl(), member.ports().peerUrl());
            flags("--config-file=" + Files.writeString(home.resolve("etcd.yaml"), text + more));
        }

        void create(String... files) throws IOException {
            for (String file : files) {
                Path path = data.resolve(file).normalize();
                Files.createDirectories(path.getParent());
                Files.createFile(path);
            }
        }

        /** Returns another text for the peer URL that needs no name server. */
        String mappedPeerUrl() {
            return "http://[::ffff:127.0.0.1]:" + member.ports().peer();
        }

        /** Runs the member once, so that it has data. */
        Attempt run() {
            try (Node node = member.start()) {
                node.terminate();
            }
            return this;
        }

        Attempt runEtcd() {
            ServerProgram program = member.program();
            member.program(etcd.server());
            run().member.program(program);
            return this;
        }

        void prepareJoin() throws IOException {
            Node first = NodeSpec.of(member.program(), home.resolve("first")).start();
            started.add(first);
            MemberAddRequest add = MemberAddRequest.newBuilder()
                    .addPeerURLs(member.ports().peerUrl())
                    .build();
            try (ApiClient client = first.client()) {
                client.call(EtcdMethods.MEMBER_ADD, add, MemberAddResponse.class);
            }
            create("new_member_envs");
            flags(
                    "--name=second",
                    "--initial-cluster-state=existing",
                    "--initial-cluster=node=" + first.ports().peerUrl() + ",second=" + mappedPeerUrl());
        }

        void restore() throws IOException {
            runEtcd();
            Path source = Files.move(data, home.resolve("source"));
            flags("--initial-cluster=node=" + mappedPeerUrl());
            Path tool = member.program().isQuoin()
                    ? member.program().executable().resolveSibling("../compat/bin/etcdutl")
                    : etcd.bin().resolve("etcdutl");
            List<String> words = new ArrayList<>(List.of(tool.toString(), "snapshot", "restore"));
            words.addAll(List.of(source + "/member/snap/db", "--skip-hash-check", "--timeout=5s", "--name=repeated"));
            words.addAll(member.restoreFlags());
            new Command(words).run("", TIMEOUT).expectSuccess();
        }

        /** Starts the member, and waits until it has a leader or has exited. */
        boolean serves() {
            Node node = member.launch();
            started.add(node);
            return Poll.untilSuccess("a leader or an exit", TIMEOUT, () -> {
                if (!node.isAlive()) {
                    node.log().toEnd(TIMEOUT);
                    return false;
                }
                try (ApiClient client = node.client()) {
                    StatusResponse status = client.call(
                            EtcdMethods.MAINTENANCE_STATUS, StatusRequest.getDefaultInstance(), StatusResponse.class);
                    assertThat(status.getLeader()).isNotZero();
                    return true;
                }
            });
        }

        String log() {
            return String.join("\n", started.getLast().log().soFar());
        }

        @Override
        public void close() {
            started.forEach(Node::close);
        }
    }
}
