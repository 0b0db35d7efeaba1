package dev.quoin.tests.harness;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The configuration of a node, expressed as etcd flags, which both Quoin and etcd accept. The default is a
 * single-member cluster on the loopback interface. Restarts reuse the data directory.
 */
public final class NodeSpec {

    private ServerProgram program;
    private final Map<String, String> flags = new LinkedHashMap<>();
    private final Map<String, String> environment = new LinkedHashMap<>();
    private final Ports ports;
    private List<String> wrapper = List.of();

    private NodeSpec(ServerProgram program, Path dataDir, Ports ports) {
        this.program = program;
        this.ports = ports;
        flag("--name", "node");
        flag("--data-dir", dataDir.toString());
        urls(ports.clientUrl(), ports.peerUrl());
        flag("--initial-cluster", "node=" + ports.peerUrl());
        flag("--initial-cluster-token", "tests");
        if (program.sharedLog()) {
            flag("--consensus", "shared-log");
            flag("--log", "folder");
            flag("--folder-path", dataDir + ".log");
        }
    }

    public static NodeSpec of(ServerProgram program, Path dataDir) {
        return on(Ports.free(), program, dataDir);
    }

    /** Configures a node on the given ports. Member IDs derive from peer URLs, so equal ports give equal IDs. */
    public static NodeSpec on(Ports ports, ServerProgram program, Path dataDir) {
        return new NodeSpec(program, dataDir, ports);
    }

    /** Sets a flag, replacing any previous value. */
    public NodeSpec flag(String name, String value) {
        flags.put(name, value);
        return this;
    }

    /** Sets the URLs that the node listens on and advertises. */
    public NodeSpec urls(String client, String peer) {
        return flag("--listen-client-urls", client)
                .flag("--advertise-client-urls", client)
                .flag("--listen-peer-urls", peer)
                .flag("--initial-advertise-peer-urls", peer);
    }

    /** Removes a flag, for a node that gets the setting from another source. */
    public NodeSpec without(String name) {
        flags.remove(name);
        return this;
    }

    /** Adds an environment variable. */
    public NodeSpec environment(String variable, String value) {
        environment.put(variable, value);
        return this;
    }

    /** Starts the node through a wrapper, such as {@code nsenter}. The wrapper must exec its arguments. */
    public NodeSpec through(List<String> words) {
        wrapper = List.copyOf(words);
        return this;
    }

    /** Uses the launcher's default JVM options, including C2, for load and memory tests. */
    public NodeSpec withBothCompilers() {
        return environment("QUOIN_JAVA_OPTS", "");
    }

    public ServerProgram program() {
        return program;
    }

    /** Switches the program for later starts, keeping the flags and data. */
    public NodeSpec program(ServerProgram other) {
        program = other;
        return this;
    }

    public Ports ports() {
        return ports;
    }

    public Path dataDir() {
        return Path.of(flags.getOrDefault("--data-dir", ""));
    }

    public String name() {
        return value("--name");
    }

    public String advertisedPeerUrl() {
        return value("--initial-advertise-peer-urls");
    }

    /** Returns the flags that make {@code quoinutl} or {@code etcdutl} restore this node's data directory. */
    public List<String> restoreFlags() {
        return Stream.of(
                        "--name",
                        "--data-dir",
                        "--initial-cluster",
                        "--initial-cluster-token",
                        "--initial-advertise-peer-urls")
                .map(flag -> flag + "=" + value(flag))
                .toList();
    }

    private String value(String flag) {
        return Objects.requireNonNull(flags.get(flag), flag + " is not set");
    }

    /** Returns the command without starting it, for tests that expect startup to fail. */
    public Command command(String... moreWords) {
        List<String> words = new ArrayList<>(wrapper);
        words.add(program.executable().toString());
        flags.forEach((name, value) -> words.add(name + "=" + value));
        words.addAll(List.of(moreWords));
        Command command = new Command(words);
        environment.forEach(command::with);
        return command;
    }

    /** Starts the node and waits until it serves clients. */
    public Node start() {
        Node node = launch();
        node.awaitReady();
        return node;
    }

    /** Starts the node without waiting for it to be ready. */
    public Node launch() {
        return new Node(this, command().start());
    }
}
