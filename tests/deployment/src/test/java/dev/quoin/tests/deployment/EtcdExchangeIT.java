package dev.quoin.tests.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.deployment.manual.Page;
import dev.quoin.tests.harness.BackgroundCommand;
import dev.quoin.tests.harness.Peer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Replaces etcd with Quoin on two of three control plane nodes, and rolls one of them back. Uses the commands in
 * docs/migration.md, which migrate-cluster also prints. Requires etcd.
 */
class EtcdExchangeIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int NODES = 3;

    private final BackgroundCommand[] running = new BackgroundCommand[NODES + 1];

    @TempDir
    private Path directory;

    private Peer peer;
    private StaticPod pod;
    private RunningMembers etcds;
    private RunningMembers quoins;

    @BeforeEach
    void start() throws Exception {
        assumeTrue(Peer.find().isPresent(), Peer.missing());
        peer = Peer.require();
        pod = new StaticPod(directory);
        etcds = new RunningMembers(peer.bin());
        quoins = new RunningMembers(Image.in(directory.resolve("image")).programs());
        for (int node = 1; node <= NODES; node++) {
            followManifest(node);
        }
        for (int node = 1; node <= NODES; node++) {
            pod.awaitReady(node, etcds);
        }
    }

    @AfterEach
    void end() {
        if (quoins != null) {
            quoins.close();
            etcds.close();
        }
    }

    @Test
    void migratesTwoNodesAndRollsOneBack() throws Exception {
        List<String> there = commands("quoinutl import");
        List<String> back = commands("quoinutl export").stream()
                .map(command -> command.replace("--etcd-version 3.6", "--etcd-version " + peer.version()))
                .toList();
        ask(1, "put", "greeting", "hello");
        assertPrinted(there, "--to=quoin");
        for (int node = 1; node <= 2; node++) {
            follow(there, node);
            pod.awaitReady(node, quoins);
        }
        assertPrinted(back, "--to=etcd");
        follow(back, 2);
        pod.awaitReady(2, etcds);
        assertThat(ask(2, "get", "greeting", "--consistency=s", "--print-value-only"))
                .isEqualTo("hello\n");
    }

    /** Returns the commands of the manual's code block that has a command with this prefix. */
    private static List<String> commands(String one) throws IOException {
        return Page.of("migration").section("With kubeadm").stream()
                .map(step -> step.commands())
                .filter(commands -> commands.stream().anyMatch(command -> command.startsWith(one)))
                .findFirst()
                .orElseThrow();
    }

    /** Asserts that migrate-cluster prints the commands, ignoring image tags. */
    private void assertPrinted(List<String> commands, String to) {
        assertThat(ask(3, "migrate-cluster", "--kubeadm", "--check", to).lines().map(String::strip))
                .containsSubsequence(commands.stream()
                        .map(command -> command.replaceFirst("(image: quoin:)[^|]*", "$1TAG"))
                        .toList());
    }

    private void follow(List<String> commands, int node) throws IOException {
        for (String command : commands) {
            quoins.command(List.of("sh", "-c", pod.here(node, command)))
                    .run("", TIMEOUT)
                    .expectSuccess();
            followManifest(node);
        }
    }

    /** Starts or stops a node's pod when its manifest appears or disappears, as the kubelet does. */
    private void followManifest(int node) throws IOException {
        if (running[node] != null && !pod.isWanted(node)) {
            running[node].end();
            running[node] = null;
        } else if (running[node] == null && pod.isWanted(node)) {
            running[node] = (pod.isQuoin(node) ? quoins : etcds).start(command(node), Map.of());
        }
    }

    /** Returns a node's command line. For etcd 3.5, it uses the alternative flags documented in the manifest. */
    private List<String> command(int node) throws IOException {
        List<String> words = new ArrayList<>(pod.command(node));
        if (peer.version().equals("3.5")) {
            words.removeIf(word -> word.startsWith("--feature-gates") || word.startsWith("--watch-progress"));
            words.addAll(StaticPod.flagsOf35());
        }
        return words;
    }

    private String ask(int node, String... words) {
        List<String> command =
                new ArrayList<>(List.of("quoinctl", "--endpoints=https://127.0.0.1:" + pod.client(node)));
        command.addAll(pod.credentials());
        // Test machines can be slow.
        command.addAll(List.of("--dial-timeout=1m", "--command-timeout=1m"));
        command.addAll(List.of(words));
        return quoins.command(command).run("", TIMEOUT).expectSuccess().text();
    }
}
