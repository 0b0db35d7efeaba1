package dev.quoin.testkit.host;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The content of a file in two versions: the one visible to processes, and the durable one. Writes are tracked
 * individually until a sync. On a crash, this class decides for each sector how many of the unsynced writes reached the
 * disk.
 */
final class FileContent {
    /** The size of a sector, which disks write atomically. */
    private static final int SECTOR = 512;

    private final List<Change> unsynced = new ArrayList<>();
    /** Syncs that have begun, in order. */
    private final ArrayDeque<Sync> syncs = new ArrayDeque<>();

    private Bytes seen = new Bytes();
    private Bytes durable = new Bytes();

    /**
     * An unsynced write, with the resulting file size and the time of the write. If {@code bytes} is null, zeros are
     * written.
     */
    private record Change(long from, long length, byte @Nullable [] bytes, long sizeAfter, long madeAt) {}

    /** A sync that makes the first {@code changes} unsynced changes durable at {@code endsAt}. */
    private record Sync(int changes, long endsAt) {}

    /** Returns the content that the syncs up to the simulation's time have made durable. */
    Bytes synced(long now) {
        settle(now);
        return durable;
    }

    /** Returns the content that processes see. */
    Bytes seen() {
        return seen;
    }

    void write(long position, byte[] bytes, int length, long now) {
        long sizeAfter = Math.max(seen.size(), position + length);
        seen.setSize(sizeAfter);
        seen.put(position, bytes, 0, length);
        unsynced.add(new Change(position, length, bytes, sizeAfter, now));
    }

    void setSize(long size, long now) {
        long cut = Math.max(0, seen.size() - size);
        seen.setSize(size);
        unsynced.add(new Change(size, cut, null, size, now));
    }

    void sync() {
        sync(unsynced.size());
    }

    /**
     * Starts a sync of all earlier writes. The sync completes at {@code endsAt}; until then, a crash may still lose the
     * writes.
     *
     * @param now the simulation's time, which lags behind the clock of a task that has waited for the disk
     */
    void sync(long now, long endsAt) {
        settle(now);
        if (endsAt <= now) {
            sync();
        } else if (!unsynced.isEmpty()) {
            syncs.add(new Sync(unsynced.size(), endsAt));
        }
    }

    /**
     * Applies the syncs that have completed. They may complete out of order, because a process may die during a sync
     * and the next process may start another.
     */
    void settle(long now) {
        if (syncs.isEmpty()) {
            return;
        }
        int changes = 0;
        for (Sync sync : syncs) {
            changes = sync.endsAt <= now ? Math.max(changes, sync.changes) : changes;
        }
        syncs.removeIf(sync -> sync.endsAt <= now);
        sync(changes);
    }

    private void sync(int changes) {
        for (Change change : unsynced.subList(0, changes)) {
            durable.setSize(Math.max(durable.size(), change.from + change.length));
            durable.put(change.from, change.bytes, 0, change.length);
            durable.setSize(change.sizeAfter);
        }
        unsynced.subList(0, changes).clear();
        ArrayDeque<Sync> later = new ArrayDeque<>();
        syncs.forEach(sync -> later.add(new Sync(Math.max(0, sync.changes - changes), sync.endsAt)));
        syncs.clear();
        syncs.addAll(later);
    }

    /**
     * Fails a sync as Linux does. Only some of the unsynced data reaches the disk, and the rest is never retried.
     * Processes still see all of the data.
     */
    void failSync(RandomGenerator random, long now) {
        settle(now);
        durable = contentAfterCrash(random);
        unsynced.clear();
        syncs.clear();
    }

    /**
     * Handles a process exit. The process's last task may have run ahead of the simulation's time, so its writes may
     * have future timestamps. From now on, those writes count as already in the page cache.
     */
    void onProcessExit(long now) {
        unsynced.replaceAll(change -> change.madeAt <= now
                ? change
                : new Change(change.from, change.length, change.bytes, change.sizeAfter, now));
    }

    /** Handles a power loss. Processes now see only the data that reached the disk. */
    void crash(RandomGenerator random, long now) {
        settle(now);
        // A task that waits for the disk runs ahead of the simulation's time. Discard its writes that are timestamped
        // after the crash.
        unsynced.removeIf(change -> change.madeAt > now);
        durable = contentAfterCrash(random);
        seen = durable.copy();
        unsynced.clear();
        syncs.clear();
    }

    /** Silently corrupts a byte in both the durable and the visible content. */
    void damage(long position, byte value) {
        byte[] one = {value};
        seen.put(position, one, 0, 1);
        durable.put(position, one, 0, 1);
    }

    private Bytes contentAfterCrash(RandomGenerator random) {
        Bytes result = durable.copy();
        int changes = unsynced.size();
        if (changes == 0) {
            return result;
        }
        Cutoffs cutoffs = new Cutoffs(random, changes);
        long sizeAtEnd = durable.size();
        int sizeCutoff = cutoffs.draw();
        for (int i = 0; i < changes; i++) {
            Change change = unsynced.get(i);
            if (i < sizeCutoff) {
                sizeAtEnd = change.sizeAfter;
            }
            apply(change, i, result, cutoffs);
        }
        result.setSize(Math.max(result.size(), sizeAtEnd));
        result.setSize(sizeAtEnd);
        return result;
    }

    private static void apply(Change change, int number, Bytes target, Cutoffs cutoffs) {
        long end = change.from + change.length;
        long tear = cutoffs.tear(number, change);
        target.setSize(Math.max(target.size(), end));
        for (long at = change.from; at < end; ) {
            long next = Math.min(end, (at / SECTOR + 1) * SECTOR);
            if (number < cutoffs.of(at / SECTOR) || next <= tear) {
                target.put(at, change.bytes, (int) (at - change.from), next - at);
            }
            at = next;
        }
    }

    /**
     * Decides for each sector how many of the unsynced changes reached the disk before a crash. In 50% of crashes, the
     * changes arrive in order, and the first incomplete change may leave its leading sectors.
     */
    private static final class Cutoffs {
        private final Map<Long, Integer> bySector = new HashMap<>();
        private final RandomGenerator random;
        private final int changes;
        private final int common;

        Cutoffs(RandomGenerator random, int changes) {
            this.random = random;
            this.changes = changes;
            this.common = random.nextBoolean() ? random.nextInt(changes + 1) : -1;
        }

        int draw() {
            return common >= 0 ? common : random.nextInt(changes + 1);
        }

        /** Returns the position up to which a change that was in progress reached the disk, or 0. */
        long tear(int number, Change change) {
            return number == common && random.nextBoolean() ? change.from + random.nextLong(change.length + 1) : 0;
        }

        int of(long sector) {
            return bySector.computeIfAbsent(sector, s -> draw());
        }
    }
}
