package dev.quoin.tests.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests bootstrapping from DNS SRV records. */
class SrvDiscoveryIT {
    private static final String NO_SUCH_HOST = "no-such-host";

    private final Tree tree = Tree.built();
    private final NameServer names = new NameServer();

    @TempDir
    private Path directory;

    SrvDiscoveryIT() throws IOException {}

    @AfterEach
    void close() {
        names.close();
    }

    @Test
    void aMemberFindsItselfByItsAddress() throws Exception {
        int port = freePort();
        names.add("_etcd-server._tcp.example.test", port);
        ProcessBuilder first = command("example.test", "http://127.0.0.1:" + port);
        try (RunningNode node = RunningNode.start(first)) {
            node.put("key", "value");
            assertThat(node.log()).anyMatch(line -> line.contains("\"node\":\"m0=http://localhost:" + port + "\""));
            node.stop();
        }
        // A member that already has data does not query DNS.
        names.close();
        ProcessBuilder again = command("example.test", "http://127.0.0.1:" + port);
        try (RunningNode node = RunningNode.start(again)) {
            assertThat(node.range("key", "kez").getCount()).isEqualTo(1);
        }
    }

    @Test
    void srvNameSuffixSelectsCluster() throws Exception {
        int port = freePort();
        names.add("_etcd-server-blue._tcp.example.test", port);
        ProcessBuilder blue = command("example.test", "http://127.0.0.1:" + port);
        blue.command().add("--discovery-srv-name=blue");
        try (RunningNode node = RunningNode.start(blue)) {
            assertThat(node.put("key", "value")).isPositive();
        }
    }

    @Test
    void discoversTlsMember() throws Exception {
        int port = freePort();
        names.add("_etcd-server-ssl._tcp.secure.test", port);
        ProcessBuilder secure = command("secure.test", "https://127.0.0.1:" + port);
        secure.command().addAll(List.of("--listen-peer-urls=https://127.0.0.1:" + port, "--peer-auto-tls"));
        try (RunningNode node = RunningNode.start(secure)) {
            assertThat(node.put("key", "value")).isPositive();
            assertThat(node.log()).anyMatch(line -> line.contains("\"node\":\"m0=https://localhost:" + port + "\""));
        }
    }

    @Test
    void includesMemberWithUnresolvableHost() throws Exception {
        int port = freePort();
        names.add("_etcd-server._tcp.example.test", NO_SUCH_HOST, port);
        names.add("_etcd-server._tcp.example.test", port);
        ProcessBuilder command = command("example.test", "http://127.0.0.1:" + port);
        command.command()
                .addAll(List.of("--listen-peer-urls=http://127.0.0.1:0", "--listen-client-urls=http://127.0.0.1:0"));
        command.command().add("--advertise-client-urls=http://127.0.0.1:2379");
        // The cluster has two members and only this one runs, so it has no quorum and never becomes ready.
        Process node = command.redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
        String self = "\"node\":\"m0=http://localhost:" + port + "\"";
        List<String> log = new ArrayList<>();
        try (BufferedReader lines = node.errorReader()) {
            while (log.isEmpty() || !log.getLast().contains(self)) {
                log.add(Objects.requireNonNull(lines.readLine(), () -> "the node exited early: " + log));
            }
        } finally {
            node.destroyForcibly().waitFor();
        }
        assertThat(log).anyMatch(line -> line.contains("\"node\":\"0=http://" + NO_SUCH_HOST + ":" + port + "\""));
    }

    @Test
    void waitsWhileNameServerFails() throws Exception {
        int port = freePort();
        names.add("_etcd-server._tcp.example.test", port);
        names.setFailing(true);
        Process node = command("example.test", "http://127.0.0.1:" + port).start();
        try (BufferedReader lines = node.errorReader()) {
            assertThat(lines.lines().anyMatch(line -> line.contains("waiting to start")))
                    .isTrue();
            names.setFailing(false);
            assertThat(lines.lines().anyMatch(line -> line.contains("found a member in DNS")))
                    .isTrue();
        } finally {
            node.destroyForcibly().waitFor();
        }
    }

    @Test
    void reportsDiscoveryErrorsInOneLine() throws Exception {
        int port = freePort();
        refused(
                command("nowhere.test", "http://127.0.0.1:" + port),
                "quoin: error setting up initial cluster: error querying DNS SRV records for _etcd-server-ssl ",
                "; error querying DNS SRV records for _etcd-server ");
        names.add("_etcd-server._tcp.other.test", port + 1);
        refused(
                command("other.test", "http://127.0.0.1:" + port),
                "quoin: error setting up initial cluster: cannot find local etcd member \"m0\" in SRV records");
        names.add("_etcd-server-ssl._tcp.secure.test", port);
        refused(
                command("secure.test", "http://127.0.0.1:" + port),
                "bootstrap at https://localhost:" + port
                        + " from DNS for etcd-server-ssl has scheme mismatch with expected peer http://127.0.0.1:"
                        + port);
        ProcessBuilder both = command("example.test", "http://127.0.0.1:" + port);
        both.command().add("--initial-cluster=m0=http://127.0.0.1:" + port);
        refused(
                both,
                "multiple discovery or bootstrap flags are set. Choose one of \"initial-cluster\","
                        + " \"discovery-endpoints\" or \"discovery-srv\"");
    }

    private static void refused(ProcessBuilder command, String... said) throws Exception {
        Outcome outcome = Outcome.of(command);
        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(outcome.messages()).singleElement().asString().contains(said);
    }

    private ProcessBuilder command(String domain, String peerUrl) {
        ProcessBuilder command = tree.command(
                "--name=m0",
                "--data-dir=" + directory.resolve("data"),
                "--initial-advertise-peer-urls=" + peerUrl,
                "--discovery-srv=" + domain);
        command.environment().put("QUOIN_JAVA_OPTS", "-Djava.naming.provider.url=" + names.url());
        return command;
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }
}
