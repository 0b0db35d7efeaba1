package dev.quoin.server.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.host.Agent;
import dev.quoin.server.metrics.PrometheusMeters;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Every wait is for a condition; the timeout only guards against hangs. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class VisitsTest {
    private final CompletableFuture<Integer> halted = new CompletableFuture<>();
    private final ThreadHost host = new ThreadHost(new PrometheusMeters(false), new FileDisk(), halted::complete);
    private final Agent caller = host.startAgent("caller", 1024, () -> {});
    private final Agent next = host.startAgent("next", 1024, () -> {});
    private final CompletableFuture<Void> unblocked = new CompletableFuture<>();

    @AfterEach
    void close() {
        unblocked.complete(null);
        caller.close();
        next.close();
    }

    /** Submits tasks until one runs on the caller's thread, and runs {@code during} in that task. */
    private void visit(Runnable during) {
        boolean visited = false;
        while (!visited) {
            CompletableFuture<Boolean> ran = new CompletableFuture<>();
            caller.offer(() -> {
                next.offerNext(() -> {
                    boolean visitor = Thread.currentThread().getName().equals("caller");
                    ran.complete(visitor);
                    if (visitor) {
                        during.run();
                    }
                });
            });
            visited = ran.join();
        }
    }

    @Test
    void inlineBatchRunsAsTargetAgent() {
        CompletableFuture<String> current = new CompletableFuture<>();
        visit(() -> current.complete("caller " + caller.isCurrent() + ", next " + next.isCurrent()));
        assertThat(current.join()).isEqualTo("caller false, next true");
    }

    @Test
    void theCallerTakesTasksWhileItsThreadIsBlocked() {
        visit(unblocked::join);
        CompletableFuture<Void> waiting = new CompletableFuture<>();
        next.offer(() -> waiting.complete(null));
        CompletableFuture<String> ran = new CompletableFuture<>();
        caller.offer(() -> ran.complete(Thread.currentThread().getName() + " " + caller.isCurrent()));
        assertThat(ran.join()).isEqualTo("next true");
        assertThat(waiting).as("a task behind the one that blocks").isNotDone();
        unblocked.complete(null);
        waiting.join();
    }

    @Test
    void theCallersTimersRunWhileItsThreadIsBlocked() {
        CompletableFuture<Void> blocked = new CompletableFuture<>();
        CompletableFuture<String> ticked = new CompletableFuture<>();
        caller.offer(new Runnable() {
            @Override
            public void run() {
                if (blocked.isDone()) {
                    ticked.complete(Thread.currentThread().getName());
                } else {
                    caller.schedule(200_000_000, this);
                }
            }
        });
        visit(() -> {
            blocked.complete(null);
            unblocked.join();
        });
        assertThat(ticked.join()).isEqualTo("next");
    }

    @Test
    void aFailureDuringAVisitEndsTheProcessAndBothAgentsCanBeClosed() {
        visit(() -> {
            throw new IllegalStateException("expected by the test");
        });
        assertThat(halted.join()).isEqualTo(ThreadHost.FATAL_EXIT_CODE);
    }

    @Test
    void closeRunsTasksAcceptedDuringVisit() throws Exception {
        visit(unblocked::join);
        AtomicInteger ran = new AtomicInteger();
        next.offer(ran::incrementAndGet);
        Thread closer = Thread.ofPlatform().start(next::close);
        while (next.offer(() -> {}) && closer.getState() != Thread.State.WAITING) {
            Thread.yield();
        }
        unblocked.complete(null);
        closer.join();
        assertThat(ran).hasValue(1);
    }

    /** The counters are not synchronized, so increments would be lost if two batches of one agent ran concurrently. */
    @Test
    void noTaskIsLostOrRunsOutOfOrder() throws Exception {
        int trips = 100_000;
        int[] counts = new int[3];
        CountDownLatch back = new CountDownLatch(trips);
        Semaphore underWay = new Semaphore(2);
        for (int i = 0; i < trips; i++) {
            int number = i;
            underWay.acquire();
            caller.offer(() -> {
                counts[0]++;
                next.offerNext(() -> {
                    counts[2] += counts[1]++ == number ? 0 : 1;
                    caller.offer(() -> {
                        counts[0]++;
                        underWay.release();
                        back.countDown();
                    });
                });
            });
        }
        back.await();
        assertThat(counts).containsExactly(2 * trips, trips, 0);
    }
}
