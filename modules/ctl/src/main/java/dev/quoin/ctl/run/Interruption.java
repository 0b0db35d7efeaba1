package dev.quoin.ctl.run;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Handles SIGINT and SIGTERM for a command that must release something before it exits. If a signal arrives while the
 * command is still connecting, the signal is deferred. The command then behaves as if the signal had arrived just after
 * the connection was established. If no member responds in time, the deferred signal terminates the process.
 */
public final class Interruption {
    private final CompletableFuture<Integer> signal;
    private final AtomicBoolean decided = new AtomicBoolean();

    private Interruption(CompletableFuture<Integer> signal) {
        this.signal = signal;
    }

    /**
     * Installs the signal handlers. Call this only after any password prompt: during the prompt, a signal must
     * terminate the process normally so that terminal echo is restored.
     *
     * @param timeout how long to defer a signal while the command has not reached the cluster
     */
    public static Interruption begin(Duration timeout) {
        Interruption interruption = new Interruption(Signals.take());
        interruption.signal.thenAccept(
                number -> CompletableFuture.delayedExecutor(timeout.toNanos(), TimeUnit.NANOSECONDS)
                        .execute(() -> interruption.end(number)));
        return interruption;
    }

    private void end(int number) {
        if (decided.compareAndSet(false, true)) {
            Runtime.getRuntime().halt(128 + number);
        }
    }

    /**
     * Returns a future that completes when a signal arrives. Call this method after the cluster has responded. From
     * then on, the command itself must exit when the future completes.
     */
    public CompletableFuture<Integer> takeOver() {
        if (!decided.compareAndSet(false, true)) {
            // The process is about to exit, so block until it does.
            new CompletableFuture<Void>().join();
        }
        return signal;
    }
}
