package dev.quoin.server.auth;

import dev.quoin.api.auth.AuthProvider;
import dev.quoin.api.auth.Identity;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one kind of check for one provider. The threads and the queue serve nothing else, so a provider that blocks or
 * never responds delays only its own checks. Each check ends at its timeout, whatever the provider does. Thread-safe.
 */
final class CheckThreads implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CheckThreads.class);
    private static final int THREADS = 16;
    private static final int MAX_WAITING_BYTES = 2 << 20;
    private static final int CHECK_BYTES = 512;

    private final String name;
    private final ThreadPoolExecutor threads;
    private final Semaphore memory = new Semaphore(MAX_WAITING_BYTES);
    private final AtomicBoolean isFailing = new AtomicBoolean();

    CheckThreads(AuthProvider provider) {
        name = provider.name();
        threads = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                1,
                TimeUnit.MINUTES,
                new LinkedBlockingQueue<>(),
                task -> {
                    Thread thread = Thread.ofPlatform()
                            .daemon()
                            .name("auth-check-" + name)
                            .unstarted(task);
                    thread.setContextClassLoader(provider.getClass().getClassLoader());
                    return thread;
                },
                new ThreadPoolExecutor.DiscardPolicy());
        threads.allowCoreThreadTimeOut(true);
    }

    /**
     * Queues a check, which receives the time that is left. The message of a failure is safe to show to any client.
     *
     * @param chars the length of the credentials
     */
    CompletableFuture<Identity> submit(
            int chars, Duration timeout, Function<Duration, CompletionStage<Identity>> check) {
        int bytes = CHECK_BYTES + 4 * chars;
        if (!memory.tryAcquire(bytes)) {
            return CompletableFuture.failedFuture(
                    new IllegalStateException("too many checks are waiting for the provider " + name));
        }
        long deadline = System.nanoTime() + timeout.toNanos();
        CompletableFuture<Identity> result = new CompletableFuture<>();
        FutureTask<Identity> task = new FutureTask<>(() -> run(check, deadline)) {
            @Override
            protected void done() {
                if (state() == State.SUCCESS) {
                    result.complete(resultNow());
                } else if (state() == State.FAILED) {
                    result.completeExceptionally(exceptionNow());
                }
            }
        };
        threads.execute(task);
        return result.orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS).handle((user, failure) -> {
            if (task.cancel(true)) {
                threads.remove(task);
            }
            memory.release(bytes);
            if (failure != null) {
                throw unavailable(failure);
            }
            if (isFailing.getAndSet(false)) {
                LOG.atInfo().addKeyValue("provider", name).log("the authentication provider responds again");
            }
            return user;
        });
    }

    private static Identity run(Function<Duration, CompletionStage<Identity>> check, long deadline)
            throws ExecutionException, InterruptedException, TimeoutException {
        Duration left = Duration.ofNanos(deadline - System.nanoTime());
        // Many libraries take 0 ms for no timeout.
        if (left.toMillis() <= 0) {
            throw new TimeoutException();
        }
        return Objects.requireNonNull(check.apply(left).toCompletableFuture().get(), "the check returned null");
    }

    private IllegalStateException unavailable(Throwable failure) {
        if (!isFailing.getAndSet(true)) {
            LOG.atWarn()
                    .addKeyValue("provider", name)
                    .addKeyValue(
                            "error",
                            String.valueOf(failure instanceof ExecutionException ? failure.getCause() : failure))
                    .log("the authentication provider is unavailable");
        }
        return new IllegalStateException("the provider " + name + " is unavailable");
    }

    /** Does not wait for the threads, which a provider may block. */
    @Override
    public void close() {
        threads.shutdownNow();
    }
}
