package dev.quoin.server.host;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.api.host.CostlyBatchEnd;
import java.util.concurrent.locks.LockSupport;

/**
 * An agent with a dedicated platform thread, which parks only when it has no work. While the thread is awake,
 * submitting a task costs one compare-and-set and a few reads.
 *
 * <p>With a {@link CostlyBatchEnd}, the thread yields before parking and after waking. If CPU is scarce, other threads
 * submit more tasks during the yield. If CPU is plentiful, the yield costs only about 1 microsecond.
 */
final class ThreadAgent implements Agent {
    private final ThreadHost host;
    private final Clock clock;
    private final Inbox inbox;
    private final Timers timers = new Timers();
    private final Runnable afterBatch;
    private final YieldStrategy yielding;
    private final Thread thread;
    private volatile boolean closing;

    /**
     * True while the thread is parked or about to park. The thread sets this flag before it checks the inbox for the
     * last time. A producer that adds a task after that check therefore sees the flag and unparks the thread, so no
     * wakeup is lost.
     */
    private volatile boolean asleep;

    ThreadAgent(ThreadHost host, String name, int capacity, Runnable afterBatch) {
        if (capacity < 1) {
            throw new IllegalArgumentException("inbox of " + name + " must hold at least one task: " + capacity);
        }
        this.host = host;
        this.clock = host.clock();
        this.inbox = new Inbox(capacity);
        this.afterBatch = afterBatch;
        int yieldMicros = Tuning.of(host.knobs()).yieldMicros();
        this.yielding = new YieldStrategy(clock, afterBatch instanceof CostlyBatchEnd ? yieldMicros : 0);
        this.thread = new Thread(this::run, name);
        thread.setDaemon(true);
    }

    void start() {
        thread.start();
    }

    @Override
    public String name() {
        return thread.getName();
    }

    @Override
    public boolean offer(Runnable task) {
        if (closing || !inbox.offer(task)) {
            return false;
        }
        wake();
        return true;
    }

    @Override
    public Timer schedule(long delayNanos, Runnable task) {
        Timer timer = timers.add(clock.nanoTime() + Math.max(0, delayNanos), task);
        wake();
        return timer;
    }

    @Override
    public boolean isCurrent() {
        return Thread.currentThread() == thread;
    }

    @Override
    public void close() {
        closing = true;
        wake();
        boolean interrupted = false;
        while (!isCurrent() && thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Unparks the thread if it is asleep. It clears the flag first, so that later offers skip the cost of unparking.
     * Concurrent offers may both unpark the thread, which is harmless.
     */
    private void wake() {
        if (asleep) {
            asleep = false;
            LockSupport.unpark(thread);
        }
    }

    private void run() {
        try {
            while (!closing) {
                boolean worked = timers.runDue(clock);
                worked |= inbox.drain();
                if (worked) {
                    afterBatch.run();
                } else {
                    yielding.maybeYield();
                    park();
                }
            }
            inbox.seal(afterBatch);
        } catch (Throwable failure) {
            closing = true;
            host.fatal("a task of thread " + name() + " failed: " + failure, failure);
        }
    }

    private void park() {
        asleep = true;
        // From here on, any producer sees the flag and unparks this thread. If that happens before the park below, the
        // park returns immediately.
        long nanos = timers.nanosToNext(clock);
        if (inbox.isEmpty() && !closing && nanos > 0) {
            LockSupport.parkNanos(this, nanos);
            // From here on, producers need not wake this thread.
            asleep = false;
            yielding.maybeYield();
        }
        asleep = false;
        // Clear the interrupt status. An interrupt has no meaning here, but it would keep this thread from parking, and
        // it would close any file channel that this thread uses.
        Thread.interrupted();
    }
}
