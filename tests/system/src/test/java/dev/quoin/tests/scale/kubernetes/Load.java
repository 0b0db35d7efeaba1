package dev.quoin.tests.scale.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.tests.harness.Poll;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Repeats a task on several threads until it is closed. A task that fails with an API error is counted. */
final class Load implements AutoCloseable {
    /** A sequence of API requests. */
    interface Task {
        void run() throws IOException;
    }

    private final AtomicLong completed = new AtomicLong();
    private final Queue<IOException> errors = new ConcurrentLinkedQueue<>();
    private final List<CompletableFuture<Void>> threads;
    private volatile boolean closed;

    /** @param pause the time that a thread waits between two tasks */
    Load(int threadCount, Duration pause, Task task) {
        threads = Stream.generate(() -> CompletableFuture.runAsync(
                        () -> repeat(task, pause), Thread.ofPlatform().daemon()::start))
                .limit(threadCount)
                .toList();
    }

    private void repeat(Task task, Duration pause) {
        while (!closed) {
            try {
                task.run();
                completed.incrementAndGet();
            } catch (IOException e) {
                errors.add(e);
            }
            LockSupport.parkNanos(pause.toNanos());
        }
    }

    /** Waits until a number of additional tasks have succeeded. */
    void awaitProgress(int tasks) {
        long goal = completed.get() + tasks;
        Poll.untilSuccess(
                tasks + " more tasks",
                ControlPlaneIT.TIMEOUT,
                () -> assertThat(completed)
                        .as("completed tasks; errors: %s", errors)
                        .hasValueGreaterThanOrEqualTo(goal));
    }

    /** Stops the threads, and throws any unexpected exception that ended one of them. */
    @Override
    public void close() {
        closed = true;
        threads.forEach(CompletableFuture::join);
    }

    @Override
    public String toString() {
        return completed + " completed, " + errors.size() + " failed "
                + errors.stream().limit(10).toList();
    }
}
