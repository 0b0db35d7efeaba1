package dev.quoin.tests.compat.mixed;

import static dev.quoin.tests.compat.mixed.Members.TIMEOUT;
import static dev.quoin.tests.compat.mixed.Members.until;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quoin.tests.harness.BackgroundCommand;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.ProcessCluster;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** A cluster of etcd and Quoin members, in which each member can be migrated to the other program. */
final class MixedCluster implements AutoCloseable {
    private final Path folder;
    private final ServerProgram etcd;
    private final ServerProgram newest = Peer.findNewest().orElseThrow().server();
    private final ServerProgram quoin = ServerProgram.underTest();
    private ProcessCluster processes = new ProcessCluster(quoin, "http", "http");
    private boolean encrypted;
    private boolean sharedClientUrl;
    private int directories;
    /** The etcd version, in the form that {@code quoinutl export --etcd-version} accepts. */
    private String version = "3.7";

    MixedCluster(Path folder, ServerProgram etcd) {
        this.folder = folder;
        this.etcd = etcd;
    }

    /** Enables peer TLS. Call this before {@link #bootstrap}. */
    void encrypt() {
        encrypted = true;
        processes = new ProcessCluster(quoin, "http", "https");
    }

    /** Makes all members advertise the client URL of the first one, as {@code 0.0.0.0} does on its machine. */
    void shareClientUrl() {
        sharedClientUrl = true;
    }

    /**
     * Bootstraps a cluster. A member whose name starts with {@code q} runs Quoin, and one whose name starts with
     * {@code n} runs the newest available etcd.
     */
    void bootstrap(String... names) {
        for (String name : names) {
            processes.add(name, directory());
        }
        for (String name : names) {
            launch(name, program(name), data(name), "new");
        }
        processes.nodes().forEach(Node::awaitReady);
        Arrays.stream(names)
                .filter(name -> !isQuoin(name))
                .findFirst()
                .ifPresent(name -> version = members().status(name).getVersion().substring(0, 3));
    }

    private Path directory() {
        return folder.resolve("data" + directories++);
    }

    private static boolean isQuoin(String name) {
        return name.startsWith("q");
    }

    private ServerProgram program(String name) {
        return isQuoin(name) ? quoin : name.startsWith("n") ? newest : etcd;
    }

    private Path data(String name) {
        return processes.spec(name).dataDir();
    }

    private Ports ports(String name) {
        return processes.spec(name).ports();
    }

    private Node launch(String name, ServerProgram program, Path dataDir, String state) {
        Ports advertised = sharedClientUrl ? processes.specs().getFirst().ports() : ports(name);
        return processes.launch(processes
                .reconfigure(name, program, dataDir)
                .flag("--advertise-client-urls", advertised.clientUrl())
                .flag("--peer-auto-tls", Boolean.toString(encrypted))
                .flag("--snapshot-count", "1000")
                .flag("--initial-cluster-state", state));
    }

    /** Adds a learner, starts it, and promotes it once it has caught up. */
    void join(String name) {
        String asked = endpoints(names());
        String id = addLearner(name);
        until(
                name + " is promoted",
                () -> new Command(words(asked, "member", "promote", id))
                                .run("", TIMEOUT)
                                .exitCode()
                        == 0);
        node(name).awaitReady();
    }

    /** Adds a learner and launches it. Returns its ID. */
    String addLearner(String name) {
        String peerUrl = processes.add(name, directory()).advertisedPeerUrl();
        List<String> adding = words(endpoints(names()), "member", "add", name, "--learner", "--peer-urls=" + peerUrl);
        List<CommandResult> added = new ArrayList<>();
        // etcd rejects membership changes until it has been connected to its peers for a few seconds.
        until(name + " is added", () -> {
            added.add(new Command(adding).run("", TIMEOUT));
            return added.getLast().exitCode() == 0;
        });
        launch(name, program(name), data(name), "existing");
        return added.getLast().text().replaceAll("(?s)^Member\\s+([0-9a-f]+).*", "$1");
    }

    /** Removes a member and waits for it to exit. */
    void remove(String name) {
        String id = Long.toHexString(members().status(name).getHeader().getMemberId());
        Node leaving = processes.remove(name);
        List<String> removing = words(endpoints(names()), "member", "remove", id);
        until(name + " is removed", () -> new Command(removing).run("", TIMEOUT).exitCode() == 0);
        leaving.awaitEnd();
    }

    /** Migrates a member to the other program, following docs/migration.md. */
    void migrate(String name, boolean toQuoin) {
        migrate(name, toQuoin, () -> {});
    }

    /** Migrates a member to the other program. Runs {@code meanwhile} while the member is stopped. */
    void migrate(String name, boolean toQuoin, Runnable meanwhile) {
        node(name).terminate();
        Path from = data(name);
        Path to = directory();
        tool(
                toQuoin
                        ? List.of("import", "--from-etcd", from.toString(), "--data-dir", to.toString())
                        : List.of(
                                "export",
                                "--data-dir",
                                from.toString(),
                                "--to-etcd",
                                to.toString(),
                                "--etcd-version",
                                version));
        meanwhile.run();
        launch(name, toQuoin ? quoin : etcd, to, "existing").awaitReady();
    }

    /** Restarts a member. */
    void restart(String name) {
        Node before = node(name);
        before.terminate();
        launch(name, before.spec().program(), data(name), "existing").awaitReady();
    }

    private void tool(List<String> arguments) {
        List<String> words = new ArrayList<>();
        words.add(quoin.executable().resolveSibling("quoinutl").toString());
        words.addAll(arguments);
        new Command(words).run("", TIMEOUT).expectSuccess();
    }

    private String endpoints(List<String> names) {
        return names.stream().map(name -> ports(name).clientEndpoint()).collect(Collectors.joining(","));
    }

    private List<String> words(String endpoints, String... arguments) {
        List<String> words = new ArrayList<>(
                List.of(quoin.executable().resolveSibling("quoinctl").toString(), "--endpoints=" + endpoints));
        words.addAll(Arrays.asList(arguments));
        return words;
    }

    /** Runs a quoinctl command with all members as its endpoints, and returns its output. */
    String quoinctl(String... arguments) {
        return new Command(words(endpoints(names()), arguments))
                .run("", TIMEOUT)
                .expectSuccess()
                .text();
    }

    /** Runs a command with the given members as its endpoints. */
    CommandResult quoinctlThrough(List<String> names, String... arguments) {
        return new Command(words(endpoints(names), arguments)).run("", TIMEOUT);
    }

    /** Kills a member that was removed from the cluster. */
    void forget(String name) {
        processes.remove(name).close();
    }

    Node node(String name) {
        return processes.node(name);
    }

    /** Starts a background command with only one member as its endpoint. */
    BackgroundCommand quoinctlAt(String name, String... arguments) {
        return new Command(words(ports(name).clientEndpoint(), arguments)).background();
    }

    List<String> names() {
        return List.copyOf(processes.nodesByName().keySet());
    }

    Members members() {
        return new Members(processes.nodesByName());
    }

    /** Waits until two members report the same cluster version. */
    void awaitSameVersion(String one, String other) {
        until(
                one + " and " + other + " know the same version",
                () -> clusterVersion(one).equals(clusterVersion(other)));
    }

    private String clusterVersion(String name) {
        URI page = URI.create(ports(name).clientUrl() + "/version");
        try (InputStream body = page.toURL().openStream()) {
            return new String(body.readAllBytes(), UTF_8).replaceAll("(?s).*\"etcdcluster\":\"([^\"]*)\".*", "$1");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns true if the member's log contains the text. */
    boolean hasLogged(String name, String text) {
        return node(name).log().soFar().stream().anyMatch(line -> line.contains(text));
    }

    @Override
    public void close() {
        processes.close();
    }
}
