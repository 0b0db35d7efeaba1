package dev.quoin.consensus.raft.runtime.log;

import dev.quoin.consensus.raft.algorithm.log.Storage;
import dev.quoin.consensus.raft.algorithm.message.ConfState;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.HardState;
import dev.quoin.consensus.raft.algorithm.message.Snapshot;
import dev.quoin.consensus.raft.wal.LogStore;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Adapts the log and the state machine's snapshots to the algorithm's storage interface. */
public final class RaftStorage implements Storage {
    private final LogStore log;
    private final EntryLoader loader;
    private final ConfState initial;
    private final Supplier<@Nullable Snapshot> snapshots;

    public RaftStorage(LogStore log, EntryLoader loader, ConfState initial, Supplier<@Nullable Snapshot> snapshots) {
        this.log = log;
        this.loader = loader;
        this.initial = initial;
        this.snapshots = snapshots;
    }

    @Override
    public HardState initialHardState() {
        return log.hardState();
    }

    @Override
    public ConfState initialConfState() {
        return initial;
    }

    @Override
    public long firstIndex() {
        return log.firstIndex();
    }

    @Override
    public long lastIndex() {
        return log.lastIndex();
    }

    @Override
    public long term(long index) {
        return log.term(index);
    }

    @Override
    public @Nullable List<Entry> entries(long from, long to, long maxBytes) {
        return loader.entries(from, to, maxBytes);
    }

    @Override
    public boolean hasConfChange(long from, long to) {
        return log.hasConfChange(from, to);
    }

    @Override
    public @Nullable Snapshot snapshot() {
        return snapshots.get();
    }
}
