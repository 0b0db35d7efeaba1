package dev.quoin.tests.scale.soak;

import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** Client threads that each run one {@link Session} after another, on randomly chosen members. */
final class Clients implements AutoCloseable {
    static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);
    private static final int THREADS = 4;
    private static final int MAX_STEPS_PER_SESSION = 50;

    private final List<CompletableFuture<Void>> threads = new ArrayList<>();
    private final AtomicLong lastExpiry = new AtomicLong();
    private final Random random = new Random(Seeds.of("quoin.soak.seed"));
    private final List<Ports> members;
    private final Tally tally;
    private final long stepNanos;
    private volatile boolean closed;

    /** @param rate the operations per second of all clients together; a slow cluster lowers it */
    Clients(List<Ports> members, int rate, Tally tally) {
        this.members = members;
        this.tally = tally;
        this.stepNanos = Duration.ofSeconds(THREADS).toNanos() / rate;
        for (int i = 0; i < THREADS; i++) {
            threads.add(
                    CompletableFuture.runAsync(this::run, Thread.ofPlatform().daemon()::start));
        }
    }

    private void run() {
        while (!closed) {
            tally.attempt(this::orderlySession);
            tally.attempt(this::resetSession);
            // Prevents a busy loop if connections fail at once.
            LockSupport.parkNanos(stepNanos);
        }
    }

    private void orderlySession() {
        try (ApiClient client = new ApiClient(anyMember(), CALL_TIMEOUT)) {
            work(client).finish();
            tally.succeeded(Activity.ORDERLY_DISCONNECT);
        }
    }

    private void resetSession() {
        try (ResettableLink link = new ResettableLink(anyMember());
                ApiClient client = new ApiClient(link.ports(), CALL_TIMEOUT)) {
            work(client).abandonLock();
            link.close();
            tally.succeeded(Activity.CONNECTION_RESET);
        }
    }

    private Session work(ApiClient client) {
        Session session = new Session(client, tally, lastExpiry, random);
        for (int left = random.nextInt(MAX_STEPS_PER_SESSION); left > 0 && !closed; left--) {
            long next = System.nanoTime() + stepNanos;
            session.step();
            while (next - System.nanoTime() > 0) {
                LockSupport.parkNanos(next - System.nanoTime());
            }
        }
        return session;
    }

    private Ports anyMember() {
        return members.get(random.nextInt(members.size()));
    }

    /** Throws the exception that ended a client thread, if there is one. */
    void checkRunning() {
        threads.forEach(thread -> thread.getNow(null));
    }

    @Override
    public void close() {
        closed = true;
        threads.forEach(CompletableFuture::join);
    }
}
