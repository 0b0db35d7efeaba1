package dev.quoin.ctl.run;

import java.util.concurrent.CompletableFuture;
import sun.misc.Signal;

/** Handles SIGINT and SIGTERM for commands that must clean up before they exit. */
public final class Signals {
    private Signals() {}

    /** Installs handlers for both signals. The first signal completes the future, and a second one halts the JVM. */
    public static CompletableFuture<Integer> take() {
        CompletableFuture<Integer> received = new CompletableFuture<>();
        for (String name : new String[] {"INT", "TERM"}) {
            Signal.handle(new Signal(name), signal -> {
                if (!received.complete(signal.getNumber())) {
                    Runtime.getRuntime().halt(128 + signal.getNumber());
                }
            });
        }
        return received;
    }
}
