package dev.quoin.embedded;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.embedded.MemberState.Life;
import dev.quoin.embedded.fault.Faults;
import dev.quoin.server.node.EmbeddedNode;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A node that runs in this process, either standalone or as a member of a {@link QuoinCluster}. It can be stopped,
 * killed and restarted any number of times, and keeps its address and data.
 *
 * <pre>{@code
 * try (QuoinServer server = QuoinServer.builder().start()) {
 *     client = Client.builder().endpoints(server.clientUrl()).build();
 * }
 * }</pre>
 *
 * <p>This class is thread-safe. Methods that start or stop the node block until they are done.
 */
public final class QuoinServer implements AutoCloseable {
    /** The plugins to use unless the flags select others. */
    private static final Map<String, String> DEFAULTS =
            Map.of("backend", "rocksdb", "consensus", "raft", "transport", "grpc,http", "peer-transport", "grpc");

    private final MemberPlan plan;
    private final Runnable whenClosed;
    private final Faults faults;
    private volatile @Nullable EmbeddedNode node;
    private volatile long memberId;
    private volatile boolean failed;
    private boolean closed;

    QuoinServer(MemberPlan plan, Runnable whenClosed) {
        this.plan = plan;
        this.whenClosed = whenClosed;
        this.faults = new Faults(plan.name(), this::failed);
    }

    /** Returns a builder for a standalone node. */
    public static Builder builder() {
        return new Builder();
    }

    /** Builds a standalone node. */
    public static final class Builder extends NodeBuilder<Builder> {
        private int clientPort;

        private Builder() {}

        @Override
        Builder self() {
            return this;
        }

        /** Sets the client port. The default, 0, selects a free port. */
        public Builder clientPort(int port) {
            clientPort = port;
            return this;
        }

        /** Creates the node without starting it. */
        public QuoinServer build() {
            DataRoot folder = DataRoot.of(dataFolder);
            int port = Ports.of(clientPort);
            return new QuoinServer(MemberPlan.alone(this, "quoin", port, folder.path()), () -> {
                Ports.release(Set.of(port));
                folder.remove();
            });
        }

        /**
         * Creates and starts the node.
         *
         * @throws QuoinException if the node fails to start
         */
        public QuoinServer start() {
            QuoinServer server = build();
            try {
                return server.start();
            } catch (RuntimeException e) {
                server.close();
                throw e;
            }
        }
    }

    /**
     * Starts the node and waits until it serves clients. Does nothing if it is already running.
     *
     * @throws QuoinException if the node fails to start
     */
    public synchronized QuoinServer start() {
        if (closed) {
            throw new IllegalStateException(plan.name() + " is closed");
        }
        if (node == null) {
            NativeAccess.check();
            failed = false;
            try {
                serve(EmbeddedNode.start(
                        plan.flags(), QuoinServer.class.getClassLoader(), plan.plugins(), DEFAULTS, faults));
            } catch (ConfigException e) {
                throw Advice.on(plan.name(), e);
            }
        }
        return this;
    }

    private void serve(EmbeddedNode started) {
        node = started;
        memberId = started.memberId();
        try {
            started.serve(plan.patience());
            if (!plan.users().isEmpty()) {
                Users.create(started.api(), plan.users());
            }
        } catch (RuntimeException e) {
            kill();
            throw e;
        }
    }

    /** Stops the node gracefully: it transfers leadership and completes in-flight requests. */
    public synchronized void stop() {
        EmbeddedNode running = takeOut();
        if (running != null) {
            running.close();
        }
    }

    /**
     * Stops the node abruptly, without notifying clients or other members. As after a process crash, all acknowledged
     * writes are on disk.
     */
    public synchronized void kill() {
        EmbeddedNode running = takeOut();
        if (running != null) {
            running.abort();
        }
    }

    private @Nullable EmbeddedNode takeOut() {
        // Resume the threads first, because they cannot terminate while they are paused.
        faults.resume();
        EmbeddedNode running = node;
        node = null;
        return running;
    }

    /** Stops the node and starts it again with the same address and data. */
    public synchronized void restart() {
        stop();
        start();
    }

    /**
     * Kills the node after a fatal error. The kill runs on a new thread, because it waits for the node's threads to end
     * and the caller is one of those threads.
     */
    private void failed() {
        failed = true;
        Thread.ofPlatform().name("quoin-end-" + plan.name()).daemon().start(this::kill);
    }

    /**
     * Suspends the node's threads, to simulate a stopped process or a long GC pause. Clients stay connected but receive
     * no responses.
     */
    public void pause() {
        faults.pause();
    }

    /** Resumes a paused node. */
    public void resume() {
        faults.resume();
    }

    /**
     * Partitions the node from all other members. Clients can still reach it. To partition a group of members, use
     * {@link QuoinCluster#isolate}.
     */
    public void cutOff() {
        faults.cutAll();
    }

    /** Ends the partition that {@link #cutOff} created. */
    public void reconnect() {
        faults.heal();
    }

    /** Adds the given delay to every sync of the consensus log. Pass zero to remove the delay. */
    public void slowDisk(Duration more) {
        faults.slowDisk(more);
    }

    Faults faults() {
        return faults;
    }

    /** Returns the node's name. */
    public String name() {
        return plan.name();
    }

    /** Returns the client URL, which stays the same across restarts. */
    public URI clientUrl() {
        return plan.clientUrl();
    }

    /** Returns {@link #clientUrl()}, under the name that jetcd's test container uses. */
    public URI clientEndpoint() {
        return clientUrl();
    }

    /** Returns the peer URL, or null for a standalone node. */
    public @Nullable URI peerUrl() {
        return plan.peerUrl();
    }

    /** Returns the data directory. */
    public Path dataFolder() {
        return plan.folder();
    }

    /** Returns the current state. This method does not block while the node is starting or stopping. */
    public MemberState state() {
        EmbeddedNode running = node;
        if (running == null) {
            return new MemberState(name(), failed ? Life.FAILED : Life.STOPPED, memberId, 0, 0, 0);
        }
        ConsensusStatus status = running.consensus();
        return new MemberState(
                name(),
                faults.isPaused() ? Life.PAUSED : Life.RUNNING,
                memberId,
                status.leaderId(),
                status.term(),
                status.appliedIndex());
    }

    /** Stops the node permanently, and deletes its data unless a data directory was set. */
    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            stop();
            whenClosed.run();
        }
    }
}
