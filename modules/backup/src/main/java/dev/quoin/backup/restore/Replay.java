package dev.quoin.backup.restore;

import dev.quoin.api.host.Disk;
import dev.quoin.api.host.Host;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.backup.Checkpoint;
import dev.quoin.backup.CommandCursor;
import dev.quoin.backup.Point;
import dev.quoin.backup.Segment;
import dev.quoin.backup.StateHash;
import dev.quoin.backup.Timeline;
import dev.quoin.core.apply.Replayer;
import dev.quoin.core.maintenance.Compactor;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Advances a store that holds a base through the commands of its timeline. Used by one thread. */
public final class Replay implements AutoCloseable {
    /** Some backends keep unsynced writes in memory. */
    private static final long SYNC_BYTES = 32 << 20;

    private final Timeline timeline;
    private final Point start;
    private final Store store;
    private final Replayer replayer;
    private final Compactor compactor;
    private final SegmentChain chain;
    private CommandCursor cursor = new CommandCursor(ByteBuffer.allocate(0));

    /** True if the cursor is on a command that has not been applied. */
    private boolean hasCommand;

    private long minLeaseTtl;
    private long index;
    private long unsyncedBytes;
    private @Nullable ChangeFeed feed;

    /** Starts at a base, which the caller has loaded into the backend. */
    public Replay(Host host, StorageBackend backend, Timeline timeline, Checkpoint base, long lastSegment) {
        this.timeline = timeline;
        this.start = base.point();
        this.index = base.point().index();
        this.store = Store.open(backend);
        this.replayer = new Replayer(host, store);
        this.compactor = new Compactor(host, store, 0);
        this.chain = new SegmentChain(host, timeline, base, lastSegment);
    }

    /** Lets the comparison of hashes keep temporary files in a directory. */
    public Replay sortIn(Disk disk, Path directory) {
        store.sortIn(disk, directory);
        return this;
    }

    /** Reports the changes of all commands to a feed. Must be called before the first one is applied. */
    public void reportTo(ChangeFeed changes) {
        feed = changes;
        changes.begin(start);
    }

    /**
     * Applies the commands up to a point. Checks that each command leads to the revision that the cluster recorded.
     *
     * @param progress receives the index of each applied command
     */
    public void advanceTo(Point point, LongConsumer progress) throws IOException {
        while (index < point.index() && nextCommand() && cursor.point().index() <= point.index()) {
            hasCommand = false;
            if (cursor.point().index() > index) {
                apply(cursor.point(), cursor.command());
                progress.accept(index);
            }
        }
        commit();
        if (store.revision() != point.revision()) {
            throw new IOException("the replay of timeline " + timeline.name() + " reached revision " + store.revision()
                    + ", expected " + point);
        }
    }

    /** Ends the replay by checking the segments up to a number that {@link #advanceTo} did not need. */
    public void checkSegmentsUpTo(long number) throws IOException {
        while (chain.nextNumber() <= number && chain.next() != null) {
            // Reading a segment checks it.
        }
    }

    private boolean nextCommand() throws IOException {
        while (!hasCommand) {
            hasCommand = cursor.next();
            if (!hasCommand) {
                commit();
                Segment segment = chain.next();
                if (segment == null) {
                    return false;
                }
                cursor = segment.commands();
                minLeaseTtl = segment.minLeaseTtl();
            }
        }
        return true;
    }

    private void apply(Point recorded, byte[] command) throws IOException {
        if (feed != null && feed.mustCommitBefore(command)) {
            commit();
        }
        long revision = replayer.apply(command, minLeaseTtl);
        if (revision != recorded.revision()) {
            throw new IOException("command " + recorded.index() + " in " + timeline.segmentName(chain.nextNumber() - 1)
                    + " leads to revision " + revision + ", but the cluster recorded " + recorded.revision());
        }
        if (feed != null) {
            feed.applied(recorded, command);
        }
        index = recorded.index();
        unsyncedBytes += command.length;
    }

    private void commit() throws IOException {
        replayer.commit();
        if (feed != null) {
            feed.committed(store);
        }
        compactor.committed();
        if (unsyncedBytes > SYNC_BYTES) {
            store.backend().sync();
            unsyncedBytes = 0;
        }
    }

    /** Compares the current state with a hash that the cluster recorded. */
    public void requireHash(Checkpoint at) throws IOException {
        StateHash recorded = timeline.hash(at);
        try (StoreView view = store.openView()) {
            StateHash actual = StateHash.of(view, () -> false);
            if (!actual.equals(recorded)) {
                throw new IOException("the replayed state has the hashes (" + actual + "), but " + timeline.hashName(at)
                        + " has (" + recorded + ")");
            }
        }
    }

    @Override
    public void close() {
        // Roll back first: an open batch holds the lock that the compactor may be waiting for.
        replayer.close();
        compactor.close();
        chain.close();
    }
}
