package dev.quoin.server.host;

import org.jctools.queues.MpscArrayQueue;

/** An agent's task queue. Any thread may offer tasks; the agent's thread runs them. */
final class Inbox {
    @SuppressWarnings("UnnecessaryLambda") // Compared by identity, so it must be a single instance.
    private static final Runnable NOTHING = () -> {};

    private final int capacity;
    private final MpscArrayQueue<Runnable> tasks;

    Inbox(int capacity) {
        this.capacity = capacity;
        // The queue rounds its capacity up to a power of two and requires at least 2.
        this.tasks = new MpscArrayQueue<>(Math.max(2, capacity));
    }

    boolean offer(Runnable task) {
        return tasks.offerIfBelowThreshold(task, capacity);
    }

    boolean isEmpty() {
        return tasks.isEmpty();
    }

    /** Runs at most {@code capacity} tasks, so that timers and the end-of-batch callback are never starved. */
    boolean drain() {
        int done = 0;
        for (Runnable task; done < capacity && (task = tasks.poll()) != null; done++) {
            task.run();
        }
        return done > 0;
    }

    /**
     * Closes the inbox: runs the accepted tasks, and fills the queue with no-op tasks so that it stays full. A task
     * that is offered concurrently is therefore either run or rejected, and never lost.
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
