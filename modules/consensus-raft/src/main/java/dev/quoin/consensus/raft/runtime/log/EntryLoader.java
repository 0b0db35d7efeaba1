package dev.quoin.consensus.raft.runtime.log;

import dev.quoin.api.host.Agent;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.StorageAppend;
import dev.quoin.consensus.raft.wal.LogStore;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads old entries on a separate thread, so that the raft thread never waits for the disk. Owned by the raft thread.
 *
 * <p>The result of a read is visible only while {@code onLoaded} runs. Every follower or apply batch that needs it
 * takes it then, so no entries are retained here.
 */
public final class EntryLoader {
    /** Further reads are not queued. Their callers try again whenever a read ends. */
    public static final int MAX_READS = 16;

    private final LogStore log;
    private final Agent reader;
    private final Consumer<Runnable> toRaft;
    private final Runnable onLoaded;
    private final List<Read> pending = new ArrayList<>();
    private List<Entry> loaded = List.of();

    private static final class Read {
        private final long from;
        private final long to;
        private boolean overwritten;

        Read(long from, long to) {
            this.from = from;
            this.to = to;
        }
    }

    /**
     * Creates a loader.
     *
     * @param reader runs the reads; its inbox holds {@link #MAX_READS} tasks
     * @param toRaft runs a task on the raft thread, and never drops it
     * @param onLoaded repeats the calls of {@link #entries} that returned nothing
     */
    public EntryLoader(LogStore log, Agent reader, Consumer<Runnable> toRaft, Runnable onLoaded) {
        this.log = log;
        this.reader = reader;
        this.toRaft = toRaft;
        this.onLoaded = onLoaded;
    }

    /** Returns entries from memory, or starts a read and returns none. Returns null if the first one is compacted. */
    @Nullable
    List<Entry> entries(long from, long to, long maxBytes) {
        List<Entry> found = log.cachedEntries(from, to, maxBytes);
        if (found == null || !found.isEmpty()) {
            return found;
        }
        found = loaded(from, to, maxBytes);
        if (found.isEmpty() && pending.size() < MAX_READS && pending.stream().noneMatch(read -> read.from == from)) {
            Read read = new Read(from, to);
            pending.add(read);
            reader.offer(() -> read(read, maxBytes));
        }
        return found;
    }

    /** Invalidates the reads whose entries the log thread is about to replace. */
    public void appending(StorageAppend append) {
        for (int i = 0; i < pending.size(); i++) {
            Read read = pending.get(i);
            read.overwritten |= append.snapshot() != null
                    || (!append.entries().isEmpty()
                            && append.entries().getFirst().index() < read.to);
        }
    }

    private List<Entry> loaded(long from, long to, long maxBytes) {
        if (loaded.isEmpty() || from < loaded.getFirst().index()) {
            return List.of();
        }
        List<Entry> found = new ArrayList<>();
        long left = maxBytes;
        for (long i = from - loaded.getFirst().index(); i < loaded.size(); i++) {
            Entry entry = loaded.get((int) i);
            left -= entry.encodedSize();
            if (entry.index() >= to || (left < 0 && !found.isEmpty())) {
                break;
            }
            found.add(entry);
        }
        return found;
    }

    /** Runs on the reader thread. Only the raft thread knows whether a failure means damage or an overwritten range. */
    private void read(Read read, long maxBytes) {
        try {
            List<Entry> entries = log.entries(read.from, read.to, maxBytes);
            toRaft.accept(() -> finish(read, entries));
        } catch (RuntimeException e) {
            toRaft.accept(() -> {
                if (!read.overwritten) {
                    throw e;
                }
                finish(read, null);
            });
        }
    }

    private void finish(Read read, @Nullable List<Entry> entries) {
        pending.remove(read);
        loaded = entries == null || read.overwritten ? List.of() : entries;
        onLoaded.run();
        loaded = List.of();
    }
}
