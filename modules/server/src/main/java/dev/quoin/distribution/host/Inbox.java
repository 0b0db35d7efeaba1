package dev.quoin.distribution.host;

import org.jctools.queues.MpscArrayQueue;

/** The tasks that wait for an agent. Any thread offers; one thread at a time runs them. */
final class Inbox {
    private static final Runnable NOTHING = () -> {};

    private final int capacity;
    private final MpscArrayQueue<Runnable> tasks;

    Inbox(int capacity) {
        this.capacity = capacity;
        // The queue rounds its capacity up to a power of two, and wants two at least.
        this.tasks = new MpscArrayQueue<>(Math.max(2, capacity));
    }

    boolean offer(Runnable task) {
        return tasks.offerIfBelowThreshold(task, capacity);
    }

    boolean isEmpty() {
        return tasks.isEmpty();
    }

    boolean isHalfFull() {
        return tasks.size() > capacity / 2;
    }

    /** Runs what is waiting, at most one inbox full, so that timers and the end of the batch are never starved. */
    boolean drain() {
        int done = 0;
        for (Runnable task; done < capacity && (task = tasks.poll()) != null; done++) {
            task.run();
        }
        return done > 0;
    }

    /**
     * Runs what was accepted and leaves the inbox full for ever, so that an offer which did not notice in time that the
     * agent closes is either run or refused.
     */
    void seal(Runnable afterBatch) {
        boolean sealed;
        do {
            sealed = true;
            while (offer(NOTHING)) {}
            for (int i = 0; i < capacity; i++) {
                Runnable task = tasks.poll();
                if (task != null) {
                    task.run();
                }
                sealed &= task == NOTHING && offer(NOTHING);
            }
            afterBatch.run();
        } while (!sealed);
    }
}
