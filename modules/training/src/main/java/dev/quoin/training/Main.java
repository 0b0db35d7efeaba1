package dev.quoin.training;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The entry point that {@code bin/make-cache} runs. */
public final class Main {
    private static final int FAILED = 1;
    private static final int INTERRUPTED = 130;

    /**
     * The timeout for the whole training run. Per-request timeouts are not enough, because thousands of slow requests
     * could each finish just in time.
     */
    private static final long LIMIT_MINUTES = 30;

    private Main() {}

    /** Creates the AOT caches for the plugins that the flags select. */
    public static void main(String[] flags) throws IOException, InterruptedException {
        Workspace work = new Workspace(Path.of(System.getProperty("quoin.home", ".")));
        Runtime.getRuntime().addShutdownHook(new Thread(() -> end(work, INTERRUPTED, "")));
        boolean peers = !System.getProperty("quoin.peer-transport", "").equals("none");
        boolean tls = System.getProperty("quoin.auth", "").contains("tls");
        Future<Boolean> training = Executors.newSingleThreadExecutor().submit(() -> {
            new Training(work, List.of(flags), System.getProperty("quoin.transport", "")).run(peers, tls);
            return true;
        });
        try {
            training.get(LIMIT_MINUTES, TimeUnit.MINUTES);
            end(work, 0, "");
        } catch (ExecutionException e) {
            end(
                    work,
                    FAILED,
                    e.getCause() instanceof IOException cause ? String.valueOf(cause.getMessage()) : e.toString());
        } catch (TimeoutException e) {
            end(work, FAILED, "the training took more than " + LIMIT_MINUTES + " minutes");
        }
    }

    /**
     * Cleans up and exits. Only the first caller sets the exit code. If the run is interrupted, the resulting errors
     * are therefore not reported as a training failure.
     */
    private static synchronized void end(Workspace work, int code, String reason) {
        try {
            work.close();
        } catch (IOException e) {
            System.err.println("make-cache: cannot clean up: " + e);
        }
        if (code == FAILED) {
            System.err.println(reason);
            System.err.println("make-cache: the node did not run; nodes start without an AOT cache");
        }
        Runtime.getRuntime().halt(code);
    }
}
