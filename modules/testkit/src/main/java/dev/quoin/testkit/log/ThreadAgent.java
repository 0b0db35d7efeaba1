package dev.quoin.testkit.log;

import dev.quoin.api.host.Agent;
import java.lang.management.ManagementFactory;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An agent on a thread of its own. */
final class ThreadAgent implements Agent {
    private static final long END_SECONDS = 30;

    private final String name;
    private final Runnable afterBatch;
    private final Consumer<Throwable> onFailure;
    private final ThreadPoolExecutor executor;
    private volatile @Nullable Thread thread;

    ThreadAgent(String name, int capacity, Runnable afterBatch, Consumer<Throwable> onFailure) {
        this.name = name;
        this.afterBatch = afterBatch;
        this.onFailure = onFailure;
        executor = new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(capacity), task -> {
            Thread made = new Thread(task, name);
            made.setDaemon(true);
            thread = made;
            return made;
        });
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public boolean offer(Runnable task) {
        try {
            executor.execute(() -> run(task));
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    @Override
    public Timer schedule(long delayNanos, Runnable task) {
        AtomicBoolean dropped = new AtomicBoolean();
        Executor later = CompletableFuture.delayedExecutor(Math.max(0, delayNanos), TimeUnit.NANOSECONDS, this::offer);
        later.execute(() -> {
            if (!dropped.get()) {
                task.run();
            }
        });
        return () -> dropped.set(true);
    }

    private void run(Runnable task) {
        try {
            task.run();
            if (executor.getQueue().isEmpty()) {
                afterBatch.run();
            }
        } catch (RuntimeException | Error e) {
            onFailure.accept(e);
        }
    }

    @Override
    public boolean isCurrent() {
        return Thread.currentThread() == thread;
    }

    long cpuNanos() {
        Thread running = thread;
        return running == null ? 0 : ManagementFactory.getThreadMXBean().getThreadCpuTime(running.threadId());
    }

    boolean hasEnded() {
        return executor.isTerminated();
    }

    @Override
    public void close() {
        executor.shutdown();
        try {
            if (!isCurrent() && !executor.awaitTermination(END_SECONDS, TimeUnit.SECONDS)) {
                throw new AssertionError("the agent " + name + " does not end");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
