package dev.quoin.server.host;

import dev.quoin.api.host.Clock;
import java.util.concurrent.locks.LockSupport;

/**
 * The thread of an agent. It parks only when it has no work.
 *
 * <p>It yields before parking and after waking. If CPU is scarce, other threads submit more tasks during the yield,
 * which makes the next batch larger. If CPU is plentiful, the yield costs only about 1 microsecond.
 */
final class AgentThread extends Thread {
    final InlineExecution visits;

    private final ThreadAgent own;
    private final Clock clock;
    private final YieldStrategy yielding;

    /**
     * True while the thread is parked or about to park. The thread sets this flag before it checks the inbox for the
     * last time. A producer that adds a task after that check therefore sees the flag and unparks the thread, so no
     * wakeup is lost.
     */
    private volatile boolean asleep;

    AgentThread(ThreadAgent own, String name, Clock clock, Tuning tuning) {
        super(name);
        setDaemon(true);
        this.own = own;
        this.clock = clock;
        this.yielding = new YieldStrategy(clock, tuning);
        this.visits = new InlineExecution(own, clock, tuning);
    }

    boolean isAsleep() {
        return asleep;
    }

    /**
     * Unparks this thread if it is asleep. It clears the flag first, so that later offers skip the cost of unparking.
     * Concurrent offers may both unpark the thread, which is harmless.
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
                yielding.maybeYield();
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
        // This wait is short. Another thread holds the lock only while it runs one of this agent's batches inline (see
        // InlineExecution), and that batch does not block.
        own.running.lock();
        try {
            worked = own.batch();
        } finally {
            own.running.unlock();
        }
        visits.runPlanned();
        return worked;
    }

    private void rest() {
        asleep = true;
        // From here on, any producer sees the flag and unparks this thread. If that happens before the park below, the
        // park returns immediately.
        long limit = visits.sleepLimit();
        ThreadAgent guest = visits.guest();
        ThreadAgent served = guest == null ? own : guest;
        if (served.inbox.isEmpty() && (guest != null || !own.closing)) {
            long nanos = Math.min(limit, served.timers.nanosToNext(clock));
            if (nanos > 0) {
                LockSupport.parkNanos(this, nanos);
                // From here on, producers need not wake this thread.
                asleep = false;
                yielding.maybeYield();
            }
        }
        asleep = false;
        // Clear the interrupt status. An interrupt has no meaning here, but it would keep this thread from parking, and
        // it would close any file channel that this thread uses.
        Thread.interrupted();
    }
}
