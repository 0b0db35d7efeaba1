package dev.quoin.core.node;

import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.api.consensus.StateMachine;
import dev.quoin.api.storage.Table;
import dev.quoin.api.transport.ApiHandler;
import dev.quoin.api.transport.Pages;
import dev.quoin.core.cluster.ImportMark;
import dev.quoin.core.cluster.StoredMembership;
import dev.quoin.core.corruption.InitialCheck;
import dev.quoin.core.peer.MembershipCheck;
import dev.quoin.core.server.ApiMeters;
import dev.quoin.core.store.StoreView;
import dev.quoin.core.store.Tables;
import dev.quoin.protocol.rpc.Member;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A member: puts the parts together over a storage backend and a consensus engine, and offers the API to transports.
 * Knows no plugin. The constructor opens the backend and the parts' threads, {@link #start} lets the member take part,
 * {@link #close} ends it in the reverse order, the backend last.
 */
public final class Node implements AutoCloseable {
    private final NodeConfig config;
    private final NodeEnvironment environment;
    private final CloseStack parts = new CloseStack();
    private final StorageParts storage;
    private final ConsensusParts log;
    private final Services services;

    /**
     * Puts a member together. When it fails, everything that it has opened is closed again.
     *
     * @param engine opens the consensus engine on the member's state machine
     */
    public Node(NodeConfig config, NodeEnvironment environment, Function<StateMachine, ConsensusNode> engine) {
        this.config = config;
        this.environment = environment;
        try {
            storage = new StorageParts(config, environment, parts);
            log = new ConsensusParts(config, environment, storage, engine, parts);
            services = new Services(config, environment, storage, log, parts);
            NodeMeters.show(environment.host().meters(), config, storage, log);
        } catch (RuntimeException | Error e) {
            parts.close();
            throw e;
        }
    }

    /** Loads what takes time before there is a node: the library that reads messages. */
    public static void prepare() {
        Member.getDefaultInstance();
    }

    /** The tables that the backend must be opened with. */
    public static List<Table> tables() {
        return Tables.ALL;
    }

    /** What transports serve. */
    public ApiHandler api() {
        return services.methods;
    }

    /** Pages for people and probes. */
    public Pages pages() {
        return services.pages;
    }

    /** The state of consensus as this member knows it. */
    public ConsensusStatus consensus() {
        return log.consensus.status();
    }

    /** This member. */
    public long memberId() {
        return config.member().id();
    }

    /** What is counted of calls. */
    public ApiMeters calls() {
        return services.meters;
    }

    /** What etcd answers over HTTP on the port of members. */
    public Pages peerPages() {
        return services.peerPages;
    }

    /**
     * Checks this member's membership and, if configured, compares its data with that of its peers. The caller must
     * wait for the result before it calls {@link #start}.
     *
     * @param done gets null when it may start, else one line that says why not; must not block
     */
    public void check(Consumer<@Nullable String> done) {
        String conflict;
        try (StoreView view = storage.store.openView()) {
            conflict = StoredMembership.conflict(view.backend());
        }
        if (conflict != null) {
            done.accept(conflict);
        } else if (ImportMark.isUnconfirmed(storage.store.backend())) {
            checkPeers(done);
        } else {
            checkData(done);
        }
    }

    private void checkPeers(Consumer<@Nullable String> done) {
        MembershipCheck check;
        try (StoreView view = storage.store.openView()) {
            check = new MembershipCheck(environment.host(), config.member().identity(), view.backend());
        }
        check.begin(environment.peers(), config.options().requests().timeout().toNanos(), refusal -> {
            if (refusal == null) {
                checkData(done);
            } else {
                done.accept(refusal);
            }
        });
    }

    private void checkData(Consumer<@Nullable String> done) {
        if (!config.options().corruption().initial()) {
            done.accept(null);
            return;
        }
        long timeout = config.options().requests().timeout().toNanos();
        new InitialCheck(
                        environment.host(),
                        storage.store,
                        environment.peers(),
                        storage.hashes,
                        config.member().id(),
                        timeout,
                        done)
                .begin();
    }

    /** Starts to take part in the cluster. */
    public void start() {
        log.start();
        storage.compactor.start();
    }

    /**
     * Runs a task once this member has made itself known to the cluster and so can serve.
     *
     * @param task is run on an agent; must not block
     */
    public void whenReady(Runnable task) {
        log.upkeep.whenReady(task);
    }

    /** Runs a task once this member has learnt that it was removed from the cluster. */
    public void whenRemoved(Runnable task) {
        log.removal.onRemoved(task);
    }

    /**
     * Runs a task once this member has learnt that the cluster knows it with another data directory, and does not
     * listen to it.
     */
    public void whenStranger(Runnable task) {
        log.lives.whenStranger(task);
    }

    /**
     * Hands leadership over where this member has it and somebody can take it.
     *
     * @param done runs when that is over, one way or the other; must not block
     */
    public void handOver(Runnable done) {
        log.moves.leave(done);
    }

    /** Ends; requests under way are answered with an error. */
    @Override
    public void close() {
        parts.close();
    }
}
