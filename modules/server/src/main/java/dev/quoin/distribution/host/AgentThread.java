package dev.quoin.distribution.host;

import dev.quoin.api.host.Clock;
import java.util.concurrent.locks.LockSupport;

/**
 * The thread of an agent. It sleeps only when it has nothing to do.
 *
 * <p>Before it sleeps and when it was woken, it lets others run first. Where processors are short, those hand over more
 * meanwhile, which is then done together. Where they are not, this costs a microsecond.
 */
final class AgentThread extends Thread {
    final Visits visits;

    private final ThreadAgent own;
    private final Clock clock;
    private final YieldStrategy yielding;

    /**
     * Set before the thread looks into its inbox for the last time and sleeps; whoever adds to the inbox afterwards
     * sees it and wakes it.
     */
    private volatile boolean asleep;

    AgentThread(ThreadAgent own, String name, Clock clock, Tuning tuning) {
        super(name);
        setDaemon(true);
        this.own = own;
        this.clock = clock;
        this.yielding = new YieldStrategy(clock, tuning);
        this.visits = new Visits(own, clock, tuning);
    }

    boolean isAsleep() {
        return asleep;
    }

    /**
     * Only the first of many offers pays for waking the thread. Two at once may; the second finds it awake, which does
     * no harm.
     */
    void wake() {
        if (asleep) {
            asleep = false;
            LockSupport.unpark(this);
        }
    }

    void awaitEnd() {
        boolean interrupted = false;
        while (isAlive()) {
            try {
                join();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void run() {
        while (!own.closing || visits.guest() != null) {
            if (!work()) {
                yielding.yield();
                rest();
            }
        }
        own.end();
    }

    private boolean work() {
        ThreadAgent guest = visits.guest();
        if (guest != null) {
            return visits.standIn(guest);
        }
        boolean worked;
        // Only a stand-in can hold it, for the rest of a batch that does not block.
        own.running.lock();
        try {
            worked = own.batch();
        } finally {
            own.running.unlock();
        }
        visits.make();
        return worked;
    }

    private void rest() {
        asleep = true;
        // Between here and parking, whoever adds something sees that we are asleep, and parking then returns at once.
        long limit = visits.sleepLimit();
        ThreadAgent guest = visits.guest();
        ThreadAgent served = guest == null ? own : guest;
        if (served.inbox.isEmpty() && (guest != null || !own.closing)) {
            long nanos = Math.min(limit, served.timers.nanosToNext(clock));
            if (nanos > 0) {
                LockSupport.parkNanos(this, nanos);
                // Threads that add something from here on need not wake it again.
                asleep = false;
                yielding.yield();
            }
        }
        asleep = false;
        // An interrupt means nothing here, but would keep the thread from sleeping and close the files it touches.
        Thread.interrupted();
    }
}
