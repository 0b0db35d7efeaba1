package dev.quoin.server.node;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.consensus.Membership;
import dev.quoin.control.admission.AdmissionRules;
import dev.quoin.node.CloseStack;
import dev.quoin.node.Node;
import dev.quoin.server.host.FileDisk;
import dev.quoin.server.host.ThreadHost;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node that {@link NodeAssembly} has started. Serves clients on request, and stops all components when closed. */
final class RunningNode implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RunningNode.class);

    /**
     * The grace period for in-flight calls at shutdown. It is short because the whole shutdown should complete within
     * 1.5 s.
     */
    private static final Duration STOP_GRACE = Duration.ofMillis(300);

    private static final long MAX_STOP_GRACE_MILLIS = 5000;

    /** Timeout for the resume points of the watches. Only a member that lacks CPU needs more than one check. */
    private static final long END_STREAMS_MILLIS = 1000;

    /** Timeout for the leadership transfer. A healthy cluster needs a few milliseconds. */
    private static final long HAND_OVER_MILLIS = 700;

    private final Node node;
    private final ThreadHost host;
    private final FileDisk disk;
    private final ClientTransports clients;
    private final List<ClientTransports.Serving> transports;
    private final CloseStack opened;
    private final boolean usesSharedLog;

    private Duration stopGrace = STOP_GRACE;

    RunningNode(
            Node node,
            ThreadHost host,
            FileDisk disk,
            ClientTransports clients,
            List<ClientTransports.Serving> transports,
            CloseStack opened,
            boolean usesSharedLog) {
        this.node = node;
        this.host = host;
        this.disk = disk;
        this.clients = clients;
        this.transports = transports;
        this.opened = opened;
        this.usesSharedLog = usesSharedLog;
    }

    /** Runs a task once the node is ready to serve clients. The task must not block. */
    void whenReady(Runnable task) {
        node.whenReady(task);
    }

    /** Runs a task once this member has learnt that it was removed from its cluster. */
    void whenRemoved(Runnable task) {
        node.whenRemoved(task);
    }

    /** Stops the member after a fatal error. */
    void fail(String reason) {
        host.fatal(reason, null);
    }

    long memberId() {
        return node.memberId();
    }

    /** Announces the shutdown. An operator who accepts a delay also wants slow requests to finish at its end. */
    void beginStop(Duration delay) {
        stopGrace = Duration.ofMillis(Math.clamp(delay.toMillis(), STOP_GRACE.toMillis(), MAX_STOP_GRACE_MILLIS));
        node.beginStop();
    }

    /** Returns true if clients could use another member instead of this one. */
    boolean hasOtherMembers() {
        Membership members = node.consensus().membership();
        return members.voters().size() + members.learners().size() > 1;
    }

    Node node() {
        return node;
    }

    /**
     * Runs a task once this member learns that its data directory ID differs from the ID that the cluster has on
     * record.
     */
    void whenDirectoryIdMismatch(Consumer<ConfigException> task) {
        String remedy =
                usesSharedLog ? "; if it is the only member, mount its volume, or restore a backup on a new log" : "";
        node.onDirectoryIdMismatch(() -> task.accept(
                new ConfigException(AdmissionRules.alreadyStarted(memberId()).reason() + remedy)));
    }

    /** Listens for clients and returns the bound addresses. */
    List<InetSocketAddress> serve() {
        List<List<InetSocketAddress>> bound =
                transports.stream().map(clients::start).toList();
        LOG.info("ready to serve client requests");
        for (int i = 0; i < bound.size(); i++) {
            ListenerLog.report(transports.get(i), bound.get(i));
        }
        clients.markServing();
        return bound.stream().flatMap(List::stream).toList();
    }

    /** Transfers leadership, with a timeout, so that the other members need not wait for an election. */
    private void handOver() {
        CompletableFuture<Void> over = new CompletableFuture<>();
        node.handOver(() -> over.complete(null));
        over.completeOnTimeout(null, HAND_OVER_MILLIS, TimeUnit.MILLISECONDS).join();
    }

    @Override
    public void close() {
        disk.close();
        // The record is written while the leadership moves and the clients leave.
        EndRecord end = EndRecord.ofStop(node);
        handOver();
        CompletableFuture<Void> ended = new CompletableFuture<>();
        node.endStreams(() -> ended.complete(null));
        ended.completeOnTimeout(null, END_STREAMS_MILLIS, TimeUnit.MILLISECONDS).join();
        transports.forEach(serving -> serving.transport().stop(stopGrace));
        end.await();
        opened.close();
    }

    /**
     * Stops without notifying clients or peers. This simulates a crash as closely as is possible without ending the
     * process.
     */
    void abort() {
        dropClients();
        opened.close();
    }

    /** Closes the client connections without a grace period, in which a diverged member would still serve reads. */
    void dropClients() {
        transports.forEach(serving -> serving.transport().close());
    }
}
