package dev.quoin.tests.harness;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/**
 * A cluster of server processes on the loopback interface. Members are numbered from 0 in the order in which they were
 * added. Closing the cluster kills them. Not thread-safe.
 */
public final class ProcessCluster implements AutoCloseable {
    private final ServerProgram program;
    private final String clientScheme;
    private final String peerScheme;
    private final StringJoiner initialCluster = new StringJoiner(",");
    private final List<NodeSpec> specs = new ArrayList<>();
    private final List<Node> nodes = new ArrayList<>();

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

    /** Adds the members m0, m1 and so on. The name of a data directory is the prefix and the member's number. */
    public ProcessCluster addMembers(int count, Path directory, String prefix) {
        for (int i = 0; i < count; i++) {
            add("m" + i, directory.resolve(prefix + i));
        }
        return this;
    }

    /** Adds an initial member on free ports, without starting it. */
    public NodeSpec add(String name, Path dataDir) {
        Ports ports = Ports.free();
        String clientUrl = clientScheme + "://" + ports.clientEndpoint();
        String peerUrl = peerScheme + "://127.0.0.1:" + ports.peer();
        specs.add(NodeSpec.on(ports, program, dataDir)
                .flag("--name", name)
                .flag("--listen-client-urls", clientUrl)
                .flag("--advertise-client-urls", clientUrl)
                .flag("--listen-peer-urls", peerUrl)
                .flag("--initial-advertise-peer-urls", peerUrl));
        initialCluster.add(name + "=" + peerUrl);
        flag("--initial-cluster", initialCluster.toString());
        return specs.getLast();
    }

    /** Sets a flag on all members that were added so far. */
    public ProcessCluster flag(String name, String value) {
        specs.forEach(spec -> spec.flag(name, value));
        return this;
    }

    public List<NodeSpec> specs() {
        return List.copyOf(specs);
    }

    /** Starts all members without waiting for them. */
    public ProcessCluster launch() {
        specs.forEach(spec -> nodes.add(spec.launch()));
        return this;
    }

    /** Waits until all members serve clients. The timeout applies to each member. */
    public void awaitReady(Duration timeout) {
        nodes.forEach(node -> node.awaitReady(timeout));
    }

    /** Starts members that have exited, and waits until they serve clients. */
    public void restart(Duration timeout, int... members) {
        for (int member : members) {
            nodes.set(member, specs.get(member).launch());
        }
        for (int member : members) {
            node(member).awaitReady(timeout);
        }
    }

    public Node node(int member) {
        return nodes.get(member);
    }

    public List<Node> nodes() {
        return List.copyOf(nodes);
    }

    @Override
    public void close() {
        nodes.forEach(Node::close);
    }
}
