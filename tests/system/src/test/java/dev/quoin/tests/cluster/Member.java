package dev.quoin.tests.cluster;

import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.TinyStructures;
import io.grpc.StatusRuntimeException;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.stream.Stream;

/** A cluster member: its configuration and, while it runs, its process. */
final class Member implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final String name;
    private final NodeSpec spec;
    private final PeerGate gate;
    private Node node;
    private volatile boolean up;
    private volatile long upSince;
    private SslContext operator;
    private SslContext user;

    Member(String name, NodeSpec spec, PeerGate gate) {
        this.name = name;
        this.spec = spec;
        this.gate = gate;
    }

    String name() {
        return name;
    }

    NodeSpec spec() {
        return spec;
    }

    /** Returns the proxy through which peers reach this member. */
    PeerGate gate() {
        return gate;
    }

    Node node() {
        return node;
    }

    /** Returns true if clients can expect a response from this member. */
    boolean isUp() {
        return up;
    }

    /**
     * Returns true if this member has been available continuously since the given time. {@link #isUp} is not enough to
     * judge a failed request. A short fault can drop the request, and the member can be up again before the request
     * times out.
     */
    boolean isUpSince(long nanoTime) {
        return up && upSince - nanoTime <= 0;
    }

    /** Marks the member as unavailable to clients. */
    void markUnavailable() {
        up = false;
    }

    /** Marks the member as available to clients. */
    void resume() {
        upSince = System.nanoTime();
        up = true;
    }

    /** Starts the process without waiting for it to be ready. */
    void launch() {
        node = spec.launch();
    }

    void awaitReady() {
        node.awaitReady();
        resume();
    }

    void awaitReady(Duration timeout) {
        node.awaitReady(timeout);
        resume();
    }

    void start() {
        launch();
        awaitReady();
    }

    void kill() {
        up = false;
        node.kill();
    }

    /** Stops the process with SIGTERM. */
    void stop() {
        up = false;
        node.terminate();
    }

    /** Deletes the data directory. */
    void wipe() {
        try (Stream<Path> files = Files.walk(spec.dataDir())) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    MemberClient client() {
        return client(TIMEOUT);
    }

    MemberClient client(Duration timeout) {
        return client(timeout, operator);
    }

    /** Returns a client that has only the permissions the workload needs. */
    MemberClient userClient(Duration timeout) {
        return client(timeout, user);
    }

    private MemberClient client(Duration timeout, SslContext tls) {
        return tls == null ? new MemberClient(spec.ports(), timeout) : new MemberClient(spec.ports(), timeout, tls);
    }

    /** Sets the TLS client certificates that clients of this member use from now on. */
    void secure(SslContext forOperator, SslContext forUser) {
        operator = forOperator;
        user = forUser;
    }

    /** Counts the log lines of the current process that contain the text. */
    long timesLogged(String text) {
        return node.log().soFar().stream().filter(line -> line.contains(text)).count();
    }

    boolean readsLinearizably() {
        try (MemberClient client = client()) {
            client.get("none", false);
            return true;
        } catch (StatusRuntimeException e) {
            return false;
        }
    }

    long id() {
        try (MemberClient client = client()) {
            return client.status().getHeader().getMemberId();
        }
    }

    long revision() {
        try (MemberClient client = client()) {
            return client.revision();
        }
    }

    /** Returns the number of generations in the history of a Quoin member. */
    long generations() {
        return TinyStructures.generations(spec.ports());
    }

    @Override
    public void close() {
        up = false;
        if (node != null) {
            node.close();
        }
        gate.close();
    }

    @Override
    public String toString() {
        return name;
    }
}
