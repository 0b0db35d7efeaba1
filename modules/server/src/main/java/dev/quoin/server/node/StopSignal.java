package dev.quoin.server.node;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;

/**
 * Waits for SIGTERM or SIGINT. After shutdown, the process exits as etcd does: it restores the signal's default action
 * and raises the signal again. The parent process therefore sees that the signal ended the process. A second signal
 * during shutdown halts the process immediately.
 *
 * <p>This class calls {@code sun.misc.Signal} through reflection, because the compiler warning for a direct call cannot
 * be suppressed. The module must still require {@code jdk.unsupported}.
 */
final class StopSignal {
    private static final int SIGNAL_EXIT = 128;
    private static final String SIGNAL_CLASS = "sun.misc.Signal";
    private static final String HANDLER_CLASS = "sun.misc.SignalHandler";

    /** The name and number of a signal. The name has no {@code SIG} prefix. */
    record Signal(String name, int number) {}

    private final CompletableFuture<Signal> received = new CompletableFuture<>();

    /** Installs handlers for both signals. */
    void install() {
        handle("TERM");
        handle("INT");
    }

    private void handle(String name) {
        try {
            Object jdkSignal = jdkSignal(name);
            int number = (Integer) jdkSignal.getClass().getMethod("getNumber").invoke(jdkSignal);
            Signal signal = new Signal(name, number);
            InvocationHandler calls = (_, method, arguments) -> {
                if (method.getDeclaringClass() == Object.class) {
                    return method.invoke(this, arguments);
                }
                receive(signal);
                // The proxy ignores the result of a void method.
                return signal;
            };
            Class<?>[] interfaces = {Class.forName(HANDLER_CLASS)};
            setHandler(jdkSignal, Proxy.newProxyInstance(StopSignal.class.getClassLoader(), interfaces, calls));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot install a handler for SIG" + name, e);
        }
    }

    private static void restoreDefaultAction(String name) {
        try {
            Object defaultAction =
                    Class.forName(HANDLER_CLASS).getField("SIG_DFL").get(null);
            setHandler(jdkSignal(name), defaultAction);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot restore the default action of SIG" + name, e);
        }
    }

    private static Object jdkSignal(String name) throws ReflectiveOperationException {
        return Class.forName(SIGNAL_CLASS).getConstructor(String.class).newInstance(name);
    }

    private static void setHandler(Object jdkSignal, Object handler) throws ReflectiveOperationException {
        Class<?> type = Class.forName(SIGNAL_CLASS);
        type.getMethod("handle", type, Class.forName(HANDLER_CLASS)).invoke(null, jdkSignal, handler);
    }

    private void receive(Signal signal) {
        if (!received.complete(signal)) {
            Runtime.getRuntime().halt(SIGNAL_EXIT + signal.number());
        }
    }

    /** Returns a future that completes when a signal arrives. */
    CompletableFuture<Signal> received() {
        return received;
    }

    /** Returns true if SIGTERM has arrived. */
    boolean isTermination() {
        return received.isDone() && received.join().name().equals("TERM");
    }

    /** Waits for a signal and returns its name as etcd logs it. */
    String await() {
        return received.join().name().equals("INT") ? "interrupt" : "terminated";
    }

    /**
     * Exits the process and does not return.
     *
     * @param runHooks whether to run the JVM's orderly shutdown, which the signal's default action skips
     */
    void exitProcess(boolean runHooks) {
        Signal signal = received.join();
        // The kernel does not apply a signal's default action to PID 1, so exit normally instead.
        if (ProcessHandle.current().pid() == 1) {
            System.exit(0);
        }
        if (!runHooks) {
            restoreDefaultAction(signal.name());
            raise(signal.number());
        }
        System.exit(SIGNAL_EXIT + signal.number());
    }

    /** Raises a signal through the C library, because Java can raise only the signals for which it has a handler. */
    @SuppressWarnings("restricted") // The launcher enables native access for this module.
    private static void raise(int number) {
        Linker linker = Linker.nativeLinker();
        MethodHandle raise = linker.downcallHandle(
                linker.defaultLookup().findOrThrow("raise"),
                FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));
        try {
            int _ = (int) raise.invokeExact(number);
        } catch (Throwable e) {
            throw new IllegalStateException("cannot raise signal " + number, e);
        }
    }
}
