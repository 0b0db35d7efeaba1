package dev.quoin.transport.v2.tree;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Stream;

/**
 * Queues this member's conflicting changes in arrival order, so that they do not starve each other with retries.
 * Correctness depends only on the transactions' comparisons, because other members do not share these locks.
 *
 * <p>A change locks its path exclusively, and shares the locks of the ancestors. Paths are hashed to stripes. Each
 * thread locks its stripes in ascending order, and each only once; otherwise two threads could deadlock.
 */
final class PathLocks {
    private static final int STRIPES = 1021;

    private final List<ReentrantReadWriteLock> stripes = Stream.generate(() -> new ReentrantReadWriteLock(true))
            .limit(STRIPES)
            .toList();

    /**
     * Locks a path.
     *
     * @param deadline a value of {@link System#nanoTime}
     * @param held receives the acquired locks, which the caller must unlock even after a failure
     * @return false if the deadline passed
     */
    boolean acquire(String path, long deadline, List<Lock> held) throws InterruptedException {
        Map<Integer, Lock> needed = new TreeMap<>();
        for (String step : Paths.steps(path)) {
            needed.put(stripe(step), stripes.get(stripe(step)).readLock());
        }
        needed.put(stripe(path), stripes.get(stripe(path)).writeLock());
        for (Lock lock : needed.values()) {
            if (!lock.tryLock(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                return false;
            }
            held.add(lock);
        }
        return true;
    }

    private static int stripe(String path) {
        return Math.floorMod(path.hashCode(), STRIPES);
    }
}
