package dev.quoin.tests.harness;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A cluster of server processes on the loopback interface. Members are numbered from 0 in the order of their names.
 * Closing the cluster kills them. Not thread-safe.
 */
public final class ProcessCluster implements AutoCloseable {
    private final ServerProgram program;
    private final String clientScheme;
    private final String peerScheme;
    private final Map<String, NodeSpec> specs = new TreeMap<>();
    private final Map<String, Node> nodes = new TreeMap<>();

    /** Creates a cluster without members. Each scheme is {@code http} or {@code https}. */
    public ProcessCluster(ServerProgram program, String clientScheme, String peerScheme) {
        this.program = program;
        this.clientScheme = clientScheme;
        this.peerScheme = peerScheme;
    }

    /** Configures the members m0, m1 and so on of the server under test, without TLS. */
    public static ProcessCluster of(Path directory, int count) {
        return new ProcessCluster(ServerProgram.underTest(), "http", "http").addMembers(count, directory, "m");
    }

    /** Returns the value of {@code --initial-cluster} that lists the given members. */
    public static String initialCluster(Stream<NodeSpec> members) {
        return members.map(spec -> spec.name() + "=" + spec.advertisedPeerUrl()).collect(Collectors.joining(","));
    }

    /** Adds the members m0, m1 and so on. The name of a data directory is the prefix and the member's number. */
    public ProcessCluster addMembers(int count, Path directory, String prefix) {
        for (int i = 0; i < count; i++) {
            add("m" + i, directory.resolve(prefix + i));
        }
        return this;
    }

    /** Adds a member on free ports, without starting it. */
    public NodeSpec add(String name, Path dataDir) {
        return configure(name, NodeSpec.of(program, dataDir));
    }

    /** Replaces a member's configuration for later starts. The member keeps only its name and its URLs. */
    public NodeSpec reconfigure(String name, ServerProgram server, Path dataDir) {
        return configure(name, NodeSpec.on(spec(name).ports(), server, dataDir));
    }

    private NodeSpec configure(String name, NodeSpec spec) {
        String clientUrl = clientScheme + "://" + spec.ports().clientEndpoint();
        String peerUrl = peerScheme + "://127.0.0.1:" + spec.ports().peer();
        specs.put(name, spec.flag("--name", name).urls(clientUrl, peerUrl));
        flag("--initial-cluster", initialCluster(specs.values().stream()));
        return spec;
    }

    /** Removes a started member, and returns its process, which the caller must end. */
    public Node remove(String name) {
        specs.remove(name);
        return Objects.requireNonNull(nodes.remove(name), name);
    }

    /** Sets a flag on all members that were added so far. */
    public ProcessCluster flag(String name, String value) {
        specs.values().forEach(spec -> spec.flag(name, value));
        return this;
    }

    public NodeSpec spec(String name) {
        return Objects.requireNonNull(specs.get(name), name);
    }

    public List<NodeSpec> specs() {
        return List.copyOf(specs.values());
    }

    /** Starts all members without waiting for them. */
    public ProcessCluster launch() {
        specs.values().forEach(this::launch);
        return this;
    }

    /** Starts one member without waiting for it. Its previous process must have exited. */
    public Node launch(NodeSpec member) {
        Node node = member.launch();
        nodes.put(member.name(), node);
        return node;
    }

    /** Stops a member with SIGTERM if it is running, and omits it from the nodes until its next start. */
    public void stop(String name) {
        Node node = nodes.remove(name);
        if (node != null) {
            node.terminate();
        }
    }

    /** Waits until all members serve clients. The timeout applies to each member. */
    public void awaitReady(Duration timeout) {
        nodes.values().forEach(node -> node.awaitReady(timeout));
    }

    /** Starts members that have exited, and waits until they serve clients. */
    public void restart(Duration timeout, int... members) {
        for (int member : members) {
            launch(specs().get(member));
        }
        for (int member : members) {
            node(member).awaitReady(timeout);
        }
    }

    public Node node(int member) {
        return node(specs().get(member).name());
    }

    public Node node(String name) {
        return Objects.requireNonNull(nodes.get(name), name);
    }

    public List<Node> nodes() {
        return List.copyOf(nodes.values());
    }

    /** Returns a live view of the members' latest processes, sorted by name. */
    public Map<String, Node> nodesByName() {
        return Collections.unmodifiableMap(nodes);
    }

    @Override
    public void close() {
        nodes.values().forEach(Node::close);
    }
}
