package dev.quoin.ctl.run;

import java.util.concurrent.CompletableFuture;

/** Handles SIGINT and SIGTERM for commands that must clean up before they exit. */
public final class Signals {
    private static final int SIGINT = 2;
    private static final int SIGTERM = 15;

    private Signals() {}

    /** Installs handlers for both signals. The first signal completes the future, and a second one halts the JVM. */
    public static CompletableFuture<Integer> take() {
        CompletableFuture<Integer> received = new CompletableFuture<>();
        handle("INT", SIGINT, received);
        handle("TERM", SIGTERM, received);
        return received;
    }

    /** Installs a handler through JLine, because any direct use of sun.misc.Signal causes a compiler warning. */
    private static void handle(String name, int number, CompletableFuture<Integer> received) {
        org.jline.utils.Signals.register(name, () -> {
            if (!received.complete(number)) {
                Runtime.getRuntime().halt(128 + number);
            }
        });
    }
}
