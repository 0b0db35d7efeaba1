package dev.quoin.junit.consensus;

import dev.quoin.api.consensus.ConsensusContext;
import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.consensus.ConsensusProvider;
import dev.quoin.api.consensus.Entry;
import dev.quoin.api.consensus.SnapshotMeta;
import dev.quoin.api.consensus.SnapshotSink;
import dev.quoin.api.consensus.StateMachine;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One run of a member's engine. Reads go to the engine directly, because a member relays or refuses the requests of
 * clients while it lags, which would hide a stale read.
 */
final class ObservedEngine {
    private final History history;
    private volatile @Nullable ConsensusNode node;
    private volatile CompletableFuture<Boolean> resumed = CompletableFuture.completedFuture(true);

    /** The last index whose call to the state machine has returned. After open, only the apply thread writes it. */
    private volatile long applied;

    private volatile boolean installedSnapshot;

    private ObservedEngine(History history, long applied) {
        this.history = history;
        this.applied = applied;
    }

    /** Returns a provider that puts each engine that it opens into the map, by member ID. */
    static ConsensusProvider observe(ConsensusProvider provider, History history, Map<Long, ObservedEngine> engines) {
        return Interceptor.wrap(ConsensusProvider.class, provider, (method, arguments, call) -> {
            if (!method.equals("open")) {
                return call.proceed();
            }
            ConsensusContext given = (ConsensusContext) arguments[1];
            ObservedEngine engine =
                    new ObservedEngine(history, given.stateMachine().appliedIndex());
            StateMachine machine = Interceptor.wrap(StateMachine.class, given.stateMachine(), engine::onMachineCall);
            arguments[1] = new ConsensusContext(
                    given.host(), given.directory(), given.identity(), given.bootstrap(), machine, given.peers());
            engine.node = (ConsensusNode) call.proceed();
            engines.put(given.identity().memberId(), engine);
            return engine.node();
        });
    }

    private Object onMachineCall(String method, Object[] arguments, Interceptor.Call call) throws Throwable {
        return switch (method) {
            case "apply" -> {
                List<Entry> entries =
                        ((List<?>) arguments[0]).stream().map(Entry.class::cast).toList();
                entries.forEach(history::applying);
                yield advance(entries.stream().map(Entry::index).toList(), call);
            }
            case "applyChange", "applyMembership" -> advance(List.of((Long) arguments[0]), call);
            case "beginInstall" -> observeSink((SnapshotSink) call.proceed(), (SnapshotMeta) arguments[0]);
            case "leaderChanged" -> {
                history.leaderChanged((Long) arguments[0], (Long) arguments[1]);
                yield call.proceed();
            }
            default -> call.proceed();
        };
    }

    private SnapshotSink observeSink(SnapshotSink sink, SnapshotMeta meta) {
        return Interceptor.wrap(SnapshotSink.class, sink, (method, _, call) -> {
            if (!method.equals("commit")) {
                return call.proceed();
            }
            installedSnapshot = true;
            return advance(List.of(meta.index()), call);
        });
    }

    private Object advance(List<Long> indexes, Interceptor.Call call) throws Throwable {
        resumed.join();
        long last = applied;
        for (long index : indexes) {
            history.require(index > last, "index " + index + " was applied after " + last);
            last = index;
        }
        Object result = call.proceed();
        applied = last;
        return result;
    }

    ConsensusNode node() {
        return Objects.requireNonNull(node);
    }

    boolean installedSnapshot() {
        return installedSnapshot;
    }

    /** Blocks the engine's next call that changes the state, until {@link #resume}. */
    void stall() {
        resumed = new CompletableFuture<>();
    }

    void resume() {
        resumed.complete(true);
    }

    /**
     * Starts a read in each of the three ways, and records a violation if one could miss an acknowledged index.
     *
     * @return true if the barrier or the read index succeeded, once both have ended
     */
    CompletableFuture<Boolean> read(long acknowledged) {
        if (node().isReadSafeNow()) {
            requireFresh("isReadSafeNow", applied, acknowledged);
        }
        CompletableFuture<Boolean> barrier =
                request(node()::readBarrier, _ -> requireFresh("readBarrier", applied, acknowledged));
        return request(node()::readIndex, index -> requireFresh("readIndex", Math.max(index, applied), acknowledged))
                .thenCombine(barrier, Boolean::logicalOr);
    }

    private void requireFresh(String method, long visible, long acknowledged) {
        history.require(
                visible >= acknowledged,
                "stale read: %s allowed a read at index %d after index %d was acknowledged"
                        .formatted(method, visible, acknowledged));
    }

    private CompletableFuture<Boolean> request(Consumer<Completion<Long>> method, Consumer<Long> check) {
        CompletableFuture<Boolean> succeeded = new CompletableFuture<>();
        method.accept(new Completion<>() {
            @Override
            public void done(Long index) {
                check.accept(index);
                history.require(succeeded.complete(true), "a read was completed twice");
            }

            @Override
            public void failed(ClusterException cause) {
                history.require(succeeded.complete(false), "a read was completed twice");
            }
        });
        return succeeded;
    }
}
