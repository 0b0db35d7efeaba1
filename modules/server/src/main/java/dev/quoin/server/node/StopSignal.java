package dev.quoin.server.node;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.concurrent.CompletableFuture;
import sun.misc.Signal;
import sun.misc.SignalHandler;

/**
 * Waits for SIGTERM or SIGINT. Like etcd, it then exits by raising the same signal with its default action, so that the
 * parent process sees the signal as the cause. A second signal during shutdown halts the process immediately.
 */
final class StopSignal {
    private static final int SIGNAL_EXIT = 128;

    private final CompletableFuture<Signal> received = new CompletableFuture<>();

    /** Installs handlers for both signals. */
    void install() {
        Signal.handle(new Signal("TERM"), this::receive);
        Signal.handle(new Signal("INT"), this::receive);
    }

    private void receive(Signal signal) {
        if (!received.complete(signal)) {
            Runtime.getRuntime().halt(SIGNAL_EXIT + signal.getNumber());
        }
    }

    /** Returns a future that completes when a signal arrives. */
    CompletableFuture<Signal> received() {
        return received;
    }

    /** Waits for a signal and returns its name as etcd logs it. */
    String await() {
        return received.join().getName().equals("INT") ? "interrupt" : "terminated";
    }

    /**
     * Exits the process and does not return.
     *
     * @param runHooks whether to run the JVM's orderly shutdown, which the signal's default action skips
     */
    void obey(boolean runHooks) {
        Signal signal = received.join();
        // The kernel does not let a signal end process 1 by default.
        if (ProcessHandle.current().pid() == 1) {
            System.exit(0);
        }
        if (!runHooks) {
            Signal.handle(signal, SignalHandler.SIG_DFL);
            raise(signal.getNumber());
        }
        System.exit(SIGNAL_EXIT + signal.getNumber());
    }

    /** Calls the C library, because Java raises only signals that it handles. */
    private static void raise(int number) {
        Linker linker = Linker.nativeLinker();
        MethodHandle raise = linker.downcallHandle(
                linker.defaultLookup().findOrThrow("raise"),
                FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));
        try {
            int unused = (int) raise.invokeExact(number);
        } catch (Throwable e) {
            throw new IllegalStateException("cannot raise signal " + number, e);
        }
    }
}
