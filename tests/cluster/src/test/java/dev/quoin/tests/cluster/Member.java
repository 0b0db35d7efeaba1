package dev.quoin.tests.cluster;

import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import io.grpc.StatusRuntimeException;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.stream.Stream;

/** A member of a cluster: how it is started, and the process while there is one. */
final class Member implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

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

    /** The path on which the others reach it. */
    PeerGate gate() {
        return gate;
    }

    Node node() {
        return node;
    }

    /** Whether a client may expect an answer of it. */
    boolean isUp() {
        return up;
    }

    /**
     * Returns whether this member owes an answer to a request that began then. A short fault can be over before the
     * request that it swallowed runs out of time.
     */
    boolean isUpSince(long nanoTime) {
        return up && upSince - nanoTime <= 0;
    }

    /** From now on clients are to leave it alone. */
    void retire() {
        up = false;
    }

    /** Clients may come again. */
    void resume() {
        upSince = System.nanoTime();
        up = true;
    }

    /** Starts it and does not wait. */
    void launch() {
        node = spec.launch();
    }

    void awaitReady() {
        node.awaitReady();
        resume();
    }

    void awaitReady(Duration patience) {
        node.awaitReady(patience);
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

    /** Ends it with SIGTERM. */
    void stop() {
        up = false;
        node.terminate();
    }

    /** Removes its data. */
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
        return client(PATIENCE);
    }

    MemberClient client(Duration patience) {
        return client(patience, operator);
    }

    /** A client that may do what its work needs, and no more. */
    MemberClient userClient(Duration patience) {
        return client(patience, user);
    }

    private MemberClient client(Duration patience, SslContext tls) {
        return tls == null ? new MemberClient(spec.ports(), patience) : new MemberClient(spec.ports(), patience, tls);
    }

    /** Its clients show certificates from now on. */
    void secure(SslContext forOperator, SslContext forUser) {
        operator = forOperator;
        user = forUser;
    }

    /** Counts the lines with a text in the log of the running process. */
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
