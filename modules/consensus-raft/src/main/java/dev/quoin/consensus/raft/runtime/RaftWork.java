package dev.quoin.consensus.raft.runtime;

import dev.quoin.api.consensus.AheadOfLog;
import dev.quoin.api.consensus.SnapshotSource;
import dev.quoin.api.consensus.StateMachine;
import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Host;
import dev.quoin.consensus.raft.algorithm.message.ConfState;
import dev.quoin.consensus.raft.algorithm.message.Message;
import dev.quoin.consensus.raft.algorithm.message.Snapshot;
import dev.quoin.consensus.raft.algorithm.message.StorageAppend;
import dev.quoin.consensus.raft.algorithm.message.StorageApply;
import dev.quoin.consensus.raft.runtime.log.EntryLoader;
import dev.quoin.consensus.raft.runtime.log.LogQueue;
import dev.quoin.consensus.raft.runtime.log.LogWriter;
import dev.quoin.consensus.raft.runtime.log.OverflowQueue;
import dev.quoin.consensus.raft.runtime.snapshot.SnapshotSpool;
import dev.quoin.consensus.raft.runtime.snapshot.SnapshotStage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Dispatches work from the raft thread to the log and apply threads. Called by the raft thread unless a method says
 * otherwise.
 */
final class RaftWork {

    private final Host host;
    private final LogQueue toLog;
    private final OverflowQueue toApply;
    private final EntryFeeder applier;
    private final StateMachine machine;
    private final @Nullable AheadOfLog ahead;
    private final SnapshotSpool spool;
    private final SnapshotStage stage;
    private final Consumer<Consumer<RaftDriver>> toDriver;
    private final EntryLoader loader;
    private int installations;

    /**
     * Creates the dispatcher.
     *
     * @param toDriver runs a task with the driver on the raft thread, and never drops it
     */
    RaftWork(
            Host host,
            Agent write,
            Agent apply,
            LogWriter writer,
            EntryLoader loader,
            EntryFeeder applier,
            StateMachine machine,
            SnapshotSpool spool,
            SnapshotStage stage,
            Consumer<Consumer<RaftDriver>> toDriver) {
        this.host = host;
        this.toLog = new LogQueue(write, writer);
        this.toApply = new OverflowQueue(apply);
        this.loader = loader;
        this.applier = applier;
        this.machine = machine;
        this.ahead = machine.aheadOfLog().orElse(null);
        this.spool = spool;
        this.stage = stage;
        this.toDriver = toDriver;
    }

    /**
     * Queues a log write. Returns the responses that can be delivered immediately; the log thread delivers the rest.
     */
    List<Message> append(StorageAppend append) {
        loader.appending(append);
        Snapshot snapshot = append.snapshot();
        if (snapshot != null) {
            installations++;
            if (machine.stagesSnapshots()) {
                commitStaged(snapshot);
            }
        }
        return toLog.add(append);
    }

    /**
     * Switches the state machine to a staged snapshot, and holds back log writes until the switch is complete. A staged
     * snapshot does not survive a crash, so the log must not be truncated before the switch.
     */
    private void commitStaged(Snapshot snapshot) {
        toLog.hold(true);
        toApply.add(() -> {
            applier.endBatch();
            try {
                stage.commit();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            applier.installed(snapshot.confState());
            toDriver.accept(driver -> toLog.hold(false));
        });
    }

    /** Records that the log thread has completed this many requests. */
    void written(int requests) {
        toLog.written(requests);
    }

    boolean isWriting() {
        return toLog.isWriting();
    }

    boolean isLogFull() {
        return toLog.isFull();
    }

    long logBacklogBytes() {
        return toLog.backlogBytes();
    }

    long logProgress() {
        return toLog.progress();
    }

    long chooseSuccessor(List<Long> candidates) {
        long chosen = machine.chooseSuccessor(List.copyOf(candidates));
        return candidates.contains(chosen) ? chosen : candidates.getFirst();
    }

    long applyProgress() {
        return applier.progress();
    }

    /** Returns true if the algorithm has accepted a snapshot that is not yet installed in the state machine. */
    boolean isInstalling() {
        return installations > 0;
    }

    /** Returns true if the state machine can run ahead of the log, and the entries in between fit the limit. */
    boolean canApplyAhead(long maxBytes) {
        return ahead != null && toLog.backlogBytes() <= maxBytes && !toLog.isFull();
    }

    void apply(StorageApply apply, long durableIndex) {
        long last = apply.entries().getLast().index();
        AheadOfLog state = ahead;
        if (last > durableIndex && state != null) {
            toApply.add(() -> state.announce(durableIndex, last));
        }
        toApply.add(() -> applier.take(apply));
    }

    /** Completes an installation, after the log was truncated. */
    void install(Snapshot snapshot) {
        toApply.add(() -> {
            if (machine.stagesSnapshots()) {
                stage.release();
            } else {
                installNow(snapshot.index());
            }
            toDriver.accept(driver -> {
                installations--;
                driver.installed(snapshot.index());
            });
        });
    }

    void discard(Snapshot snapshot) {
        if (machine.stagesSnapshots()) {
            toApply.add(stage::release);
            return;
        }
        toApply.add(() -> {
            try {
                spool.discard(snapshot.index());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    void compact(long upTo, ConfState members) {
        toLog.compact(upTo, members);
    }

    void writeCommit() {
        toLog.writeCommit();
    }

    /** Opens a snapshot of the state machine for a follower. */
    void openSnapshot() {
        toApply.add(() -> {
            SnapshotSource source = machine.openSnapshot();
            toDriver.accept(driver -> driver.snapshotOpened(source));
        });
    }

    /**
     * Finishes an interrupted snapshot installation. This is needed if the member stopped after it truncated the log
     * but before it installed the snapshot. Called by the apply thread.
     */
    void installLeftOver(long logStart) {
        if (machine.appliedIndex() < logStart) {
            installNow(logStart);
        }
    }

    private void installNow(long index) {
        try {
            applier.endBatch();
            applier.installed(spool.install(index, machine).confState());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Retries work that did not fit into an inbox earlier. */
    void resume() {
        toLog.resume();
        toApply.resume();
    }

    long now() {
        return host.clock().nanoTime();
    }
}
