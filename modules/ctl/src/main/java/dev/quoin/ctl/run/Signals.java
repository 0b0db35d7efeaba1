package dev.quoin.ctl.run;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Sets the effect of the signals that end a command. */
public final class Signals {
    private static final int SIGINT = 2;
    private static final int SIGTERM = 15;

    /** The JVM's own handlers, which run the shutdown hooks, by signal name. Used by the main thread. */
    private static final Map<String, Object> JVM_HANDLERS = new HashMap<>();

    private Signals() {}

    /**
     * Lets the signals kill the process, as they kill a Go program. The JVM would exit with a code instead, which a
     * shell takes for a handled signal, so Ctrl-C would not end a loop or a script.
     */
    public static void useDefaults() {
        // The first process of a container receives only the signals that it handles.
        if (ProcessHandle.current().pid() != 1) {
            List.of("INT", "TERM", "HUP")
                    .forEach(name -> JVM_HANDLERS.put(name, org.jline.utils.Signals.registerDefault(name)));
        }
    }

    /** Runs work that relies on a shutdown hook, such as a prompt that must restore the terminal's echo. */
    static <T> T withShutdownHooks(Supplier<T> work) {
        Map<String, Object> before = new HashMap<>();
        JVM_HANDLERS.forEach((name, handler) -> {
            before.put(name, org.jline.utils.Signals.registerDefault(name));
            org.jline.utils.Signals.unregister(name, handler);
        });
        try {
            return work.get();
        } finally {
            before.forEach(org.jline.utils.Signals::unregister);
        }
    }

    /**
     * Handles SIGINT and SIGTERM, for a command that must clean up. The first signal completes the future, and a second
     * one halts the JVM.
     */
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
