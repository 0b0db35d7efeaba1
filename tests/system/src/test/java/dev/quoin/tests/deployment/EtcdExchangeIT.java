package dev.quoin.tests.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.deployment.manual.Page;
import dev.quoin.tests.deployment.manual.Step;
import dev.quoin.tests.harness.BackgroundCommand;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Peer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Replaces etcd with Quoin on two of three control plane nodes, and rolls one of them back. Uses the commands in
 * docs/migration-kubernetes.md, which migrate-cluster also prints. Requires etcd.
 */
class EtcdExchangeIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int NODES = 3;
    private static final int PULL_FAILED = 42;

    private final BackgroundCommand[] running = new BackgroundCommand[NODES + 1];

    @TempDir
    private Path directory;

    private String version;
    private StaticPod pod;
    private RunningMembers etcds;
    private RunningMembers quoins;

    @BeforeEach
    void start() throws Exception {
        assumeTrue(Peer.find().isPresent(), Peer.missing());
        Peer peer = Peer.require();
        version = peer.version();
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
        Step there = step("quoinutl import").acceptingOldEtcd();
        Step back = step("quoinutl export");
        ask(1, "put", "greeting", "hello");
        assertPrinted(there, "--to=quoin");

        // If the image is not available, etcd keeps running.
        assertThat(shell(1, String.join("\n", there.commands()), "missing").exitCode())
                .isEqualTo(PULL_FAILED);
        assertThat(pod.isWanted(1)).isTrue();

        for (int node = 1; node <= 2; node++) {
            follow(there, node, StaticPod.QUOIN_IMAGE);
            pod.awaitReady(node, quoins);
        }
        ask(2, "put", "farewell", "goodbye");
        assertPrinted(back, "--to=etcd", "--etcd-version=3.6");
        follow(back, 2, StaticPod.ETCD_IMAGE);
        pod.awaitReady(2, etcds);
        assertThat(ask(2, "get", "greeting", "--consistency=s", "--print-value-only"))
                .isEqualTo("hello\n");
        assertThat(ask(2, "get", "farewell", "--consistency=s", "--print-value-only"))
                .as("a write between the migration and the rollback")
                .isEqualTo("goodbye\n");
    }

    /** Returns the step of the manual that has a command with this prefix. */
    private static Step step(String prefix) throws IOException {
        return Page.of("migration-kubernetes").section("Migrate a kubeadm cluster").stream()
                .filter(step -> step.commands().stream().anyMatch(command -> command.startsWith(prefix)))
                .findFirst()
                .orElseThrow();
    }

    private void assertPrinted(Step step, String... flags) {
        List<String> words = new ArrayList<>(List.of("migrate-cluster", "--kubeadm", "--check"));
        words.addAll(List.of(flags));
        assertThat(ask(3, words.toArray(String[]::new)).lines().map(Step::command))
                .containsSubsequence(step.migrationCommands());
    }

    private void follow(Step step, int node, String image) throws IOException {
        for (String line : step.commands()) {
            shell(node, Step.command(line).replace("--etcd-version 3.6", "--etcd-version " + version), image)
                    .expectSuccess();
            followManifest(node);
        }
    }

    /** Runs commands on a node whose container runtime has no images, and can pull any image but "missing". */
    private CommandResult shell(int node, String commands, String image) {
        String crictl = "crictl() { [ $1 != inspecti ] && { [ $2 != missing ] || return " + PULL_FAILED + "; }; }\n";
        Command shell = quoins.command(List.of("sh", "-c", crictl + pod.here(node, commands)))
                .with("image", image);
        for (String flag : clientFlags(node)) {
            String[] parts = flag.substring(2).split("=", 2);
            shell.with("ETCDCTL_" + parts[0].replace('-', '_').toUpperCase(Locale.ROOT), parts[1]);
        }
        return shell.run("", TIMEOUT);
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
        if (version.equals("3.5")) {
            words.removeIf(word -> word.startsWith("--feature-gates") || word.startsWith("--watch-progress"));
            words.addAll(StaticPod.flagsOf35());
        }
        return words;
    }

    private List<String> clientFlags(int node) {
        List<String> flags = new ArrayList<>(pod.credentials());
        flags.add("--endpoints=https://127.0.0.1:" + pod.client(node));
        // Test machines can be slow.
        flags.addAll(List.of("--dial-timeout=1m", "--command-timeout=1m"));
        return flags;
    }

    private String ask(int node, String... words) {
        List<String> command = new ArrayList<>(List.of("quoinctl"));
        command.addAll(clientFlags(node));
        command.addAll(List.of(words));
        return quoins.command(command).run("", TIMEOUT).expectSuccess().text();
    }
}
