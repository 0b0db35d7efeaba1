package dev.quoin.tests.compat.mixed;

import static dev.quoin.tests.compat.mixed.Members.TIMEOUT;
import static dev.quoin.tests.compat.mixed.Members.until;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quoin.tests.harness.BackgroundCommand;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A cluster of etcd and Quoin members, in which each member can be migrated to the other program. */
final class MixedCluster implements AutoCloseable {
    private final Path folder;
    private final ServerProgram etcd;
    private final ServerProgram newest = Peer.findNewest().orElseThrow().server();
    private final ServerProgram quoin = ServerProgram.underTest();
    private final Map<String, Ports> portsByName = new TreeMap<>();
    private final Map<String, Node> nodes = new TreeMap<>();
    private final Map<String, Path> data = new TreeMap<>();
    private boolean encrypted;
    private boolean sharedClientUrl;
    private int directories;
    /** The etcd version, in the form that {@code quoinutl export --etcd-version} accepts. */
    private String version = "3.7";

    MixedCluster(Path folder, ServerProgram etcd) {
        this.folder = folder;
        this.etcd = etcd;
    }

    /** Enables peer TLS. */
    void encrypt() {
        encrypted = true;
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
            portsByName.put(name, Ports.free());
        }
        for (String name : names) {
            data.put(name, directory());
            nodes.put(name, spec(name, program(name), "new").launch());
        }
        nodes.values().forEach(Node::awaitReady);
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

    private String peerUrl(Ports place) {
        return encrypted ? place.peerUrl().replace("http:", "https:") : place.peerUrl();
    }

    private NodeSpec spec(String name, ServerProgram program, String state) {
        String cluster = portsByName.entrySet().stream()
                .map(place -> place.getKey() + "=" + peerUrl(place.getValue()))
                .collect(Collectors.joining(","));
        String own = peerUrl(portsByName.get(name));
        Ports advertised = sharedClientUrl ? portsByName.values().iterator().next() : portsByName.get(name);
        return NodeSpec.on(portsByName.get(name), program, data.get(name))
                .flag("--advertise-client-urls", advertised.clientUrl())
                .flag("--name", name)
                .flag("--listen-peer-urls", own)
                .flag("--initial-advertise-peer-urls", own)
                .flag("--peer-auto-tls", Boolean.toString(encrypted))
                .flag("--snapshot-count", "1000")
                .flag("--initial-cluster", cluster)
                .flag("--initial-cluster-state", state);
    }

    /** Adds a learner, starts it, and promotes it once it has caught up. */
    void join(String name) {
        String asked = endpoints();
        String id = addLearner(name);
        until(
                name + " is promoted",
                () -> new Command(words(asked, "member", "promote", id))
                                .run("", TIMEOUT)
                                .exitCode()
                        == 0);
        nodes.get(name).awaitReady();
    }

    /** Adds a learner and launches it. Returns its ID. */
    String addLearner(String name) {
        Ports place = Ports.free();
        List<String> adding = words(endpoints(), "member", "add", name, "--learner", "--peer-urls=" + peerUrl(place));
        List<CommandResult> added = new ArrayList<>();
        // etcd rejects membership changes until it has been connected to its peers for a few seconds.
        until(name + " is added", () -> {
            added.add(new Command(adding).run("", TIMEOUT));
            return added.getLast().exitCode() == 0;
        });
        portsByName.put(name, place);
        data.put(name, directory());
        nodes.put(name, spec(name, program(name), "existing").launch());
        return added.getLast().text().replaceAll("(?s)^Member\\s+([0-9a-f]+).*", "$1");
    }

    /** Removes a member and waits for it to exit. */
    void remove(String name) {
        String id = Long.toHexString(members().status(name).getHeader().getMemberId());
        Node leaving = nodes.remove(name);
        List<String> removing = words(endpoints(), "member", "remove", id);
        until(name + " is removed", () -> new Command(removing).run("", TIMEOUT).exitCode() == 0);
        leaving.awaitEnd();
        portsByName.remove(name);
    }

    /** Migrates a member to the other program, following docs/migration.md. */
    void migrate(String name, boolean toQuoin) {
        migrate(name, toQuoin, () -> {});
    }

    /** Migrates a member to the other program. Runs {@code meanwhile} while the member is stopped. */
    void migrate(String name, boolean toQuoin, Runnable meanwhile) {
        nodes.get(name).terminate();
        Path from = data.get(name);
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
        data.put(name, to);
        meanwhile.run();
        nodes.put(name, spec(name, toQuoin ? quoin : etcd, "existing").start());
    }

    /** Restarts a member. */
    void restart(String name) {
        Node before = nodes.get(name);
        before.terminate();
        nodes.put(name, spec(name, before.spec().program(), "existing").start());
    }

    private void tool(List<String> arguments) {
        List<String> words = new ArrayList<>();
        words.add(quoin.executable().resolveSibling("quoinutl").toString());
        words.addAll(arguments);
        new Command(words).run("", TIMEOUT).expectSuccess();
    }

    private String endpoints() {
        return nodes.keySet().stream()
                .map(name -> portsByName.get(name).clientEndpoint())
                .collect(Collectors.joining(","));
    }

    private List<String> words(String endpoints, String... arguments) {
        List<String> words = new ArrayList<>(
                List.of(quoin.executable().resolveSibling("quoinctl").toString(), "--endpoints=" + endpoints));
        words.addAll(Arrays.asList(arguments));
        return words;
    }

    /** Runs a quoinctl command with all members as its endpoints, and returns its output. */
    String quoinctl(String... arguments) {
        return new Command(words(endpoints(), arguments))
                .run("", TIMEOUT)
                .expectSuccess()
                .text();
    }

    /** Runs a command with the given members as its endpoints. */
    CommandResult quoinctlThrough(List<String> names, String... arguments) {
        String endpoints = names.stream()
                .map(name -> portsByName.get(name).clientEndpoint())
                .collect(Collectors.joining(","));
        return new Command(words(endpoints, arguments)).run("", TIMEOUT);
    }

    /** Kills a member that was removed from the cluster. */
    void forget(String name) {
        nodes.remove(name).close();
        portsByName.remove(name);
    }

    Node node(String name) {
        return nodes.get(name);
    }

    /** Starts a background command with only one member as its endpoint. */
    BackgroundCommand quoinctlAt(String name, String... arguments) {
        return new Command(words(portsByName.get(name).clientEndpoint(), arguments)).background();
    }

    List<String> names() {
        return List.copyOf(nodes.keySet());
    }

    Members members() {
        return new Members(nodes);
    }

    /** Waits until two members report the same cluster version. */
    void awaitSameVersion(String one, String other) {
        until(
                one + " and " + other + " know the same version",
                () -> clusterVersion(one).equals(clusterVersion(other)));
    }

    private String clusterVersion(String name) {
        URI page = URI.create(portsByName.get(name).clientUrl() + "/version");
        try (InputStream body = page.toURL().openStream()) {
            return new String(body.readAllBytes(), UTF_8).replaceAll("(?s).*\"etcdcluster\":\"([^\"]*)\".*", "$1");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns true if the member's log contains the text. */
    boolean hasLogged(String name, String text) {
        return nodes.get(name).log().soFar().stream().anyMatch(line -> line.contains(text));
    }

    @Override
    public void close() {
        nodes.values().forEach(Node::close);
    }
}
