package dev.quoin.testkit.crash;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Suspends a thread at each {@link Syscall} until a supervisor thread has seen the call. See seccomp_unotify(2). This
 * needs no privileges, and also covers native libraries. The filter applies to the installing thread and to all threads
 * that descend from it. It cannot be removed, so only child JVMs use it.
 */
final class Seccomp {
    private static final long PR_SET_NO_NEW_PRIVS = 38;
    private static final long SET_MODE_FILTER = 1;
    private static final long FLAG_NEW_LISTENER = 8;
    private static final long NOTIF_RECV = 0xc0502100L;
    private static final long NOTIF_SEND = 0xc0182101L;
    private static final int FLAG_CONTINUE = 1;
    private static final int RET_ALLOW = 0x7fff0000;
    private static final int RET_USER_NOTIF = 0x7fc00000;
    private static final int BPF_LOAD = 0x20;
    private static final int BPF_JUMP_IF_EQUAL = 0x15;
    private static final int BPF_JUMP_IF_GREATER = 0x25;
    private static final int BPF_RETURN = 0x06;
    private static final int PRCTL = Syscall.isX86() ? 157 : 167;
    private static final int SECCOMP = Syscall.isX86() ? 317 : 277;
    private static final int IOCTL = Syscall.isX86() ? 16 : 29;

    @SuppressWarnings("restricted") // the JDK has no API for seccomp
    private final MethodHandle syscall = Linker.nativeLinker()
            .downcallHandle(
                    Linker.nativeLinker().defaultLookup().findOrThrow("syscall"),
                    FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
                    Linker.Option.firstVariadicArg(1));

    /** Decides about each call, on the supervisor thread. */
    interface Supervisor {
        /** Returns 0 to let the call proceed, or the error number with which it fails. */
        int intercept(Syscall call, int thread, long[] arguments) throws IOException;
    }

    private Seccomp() {}

    /**
     * Filters the calling thread.
     *
     * @throws UnsupportedOperationException with the reason, if this system does not allow it
     */
    static void install(Supervisor supervisor) {
        String[] version = System.getProperty("os.version").split("[^0-9]+");
        if (!"Linux".equals(System.getProperty("os.name"))
                || !Set.of("amd64", "aarch64").contains(System.getProperty("os.arch"))
                || Integer.parseInt(version[0]) * 1000 + Integer.parseInt(version[1]) < 5005) {
            throw new UnsupportedOperationException("it needs Linux 5.5 or later on x86-64 or AArch64");
        }
        Seccomp seccomp = new Seccomp();
        CompletableFuture<Long> listener = new CompletableFuture<>();
        // The supervisor starts first. Otherwise it would inherit the filter, and wait for itself.
        Thread.ofPlatform()
                .daemon()
                .name("seccomp-supervisor")
                .uncaughtExceptionHandler((_, failure) -> {
                    failure.printStackTrace();
                    Runtime.getRuntime().halt(1);
                })
                .start(() -> seccomp.supervise(listener.join(), supervisor));
        seccomp.call(PRCTL, PR_SET_NO_NEW_PRIVS, 1, 0);
        long descriptor = seccomp.call(
                SECCOMP, SET_MODE_FILTER, FLAG_NEW_LISTENER, program().address());
        if (descriptor < 0) {
            throw new UnsupportedOperationException("the kernel or container refuses seccomp notifications");
        }
        listener.complete(descriptor);
    }

    /** Returns the filter as a {@code sock_fprog}. It exempts the standard streams, which carry the reports. */
    private static MemorySegment program() {
        List<Long> code = new ArrayList<>();
        code.add(instruction(BPF_LOAD, 0, 0)); // the call's number
        for (Syscall call : Syscall.values()) {
            if (call != Syscall.WRITE && call.number >= 0) {
                code.add(instruction(BPF_JUMP_IF_EQUAL, 1, call.number));
                code.add(instruction(BPF_RETURN, 0, RET_USER_NOTIF));
            }
        }
        code.add(instruction(BPF_JUMP_IF_EQUAL, 3, Syscall.WRITE.number));
        code.add(instruction(BPF_LOAD, 0, 16)); // the file descriptor
        code.add(instruction(BPF_JUMP_IF_GREATER, 1, 2));
        code.add(instruction(BPF_RETURN, 0, RET_USER_NOTIF));
        code.add(instruction(BPF_RETURN, 0, RET_ALLOW));
        MemorySegment filter = Arena.global()
                .allocateFrom(
                        JAVA_LONG, code.stream().mapToLong(Long::longValue).toArray());
        return Arena.global().allocateFrom(JAVA_LONG, code.size(), filter.address());
    }

    private static long instruction(int operation, int skipIfFalse, int operand) {
        return operation | (long) skipIfFalse << 24 | (long) operand << 32;
    }

    private void supervise(long listener, Supervisor supervisor) {
        // seccomp_notif has the ID at offset 0, the thread at 8, the call's number at 16 and its arguments at 32.
        MemorySegment request = Arena.global().allocate(80, 8);
        // seccomp_notif_resp has the ID at offset 0, the error at 16 and the flags at 20.
        MemorySegment response = Arena.global().allocate(24, 8);
        try {
            while (true) {
                // Either ioctl fails if a signal interrupts the suspended call. The kernel then restarts that call.
                if (call(IOCTL, listener, NOTIF_RECV, request.fill((byte) 0).address()) == 0) {
                    int error = supervisor.intercept(
                            Syscall.of(request.get(JAVA_INT, 16)),
                            request.get(JAVA_INT, 8),
                            request.asSlice(32).toArray(JAVA_LONG));
                    response.set(JAVA_LONG, 0, request.get(JAVA_LONG, 0));
                    response.set(JAVA_INT, 16, -error);
                    response.set(JAVA_INT, 20, error == 0 ? FLAG_CONTINUE : 0);
                    call(IOCTL, listener, NOTIF_SEND, response.address());
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private long call(long number, long first, long second, long third) {
        try {
            return (long) syscall.invokeExact(number, first, second, third, 0L, 0L);
        } catch (Throwable e) {
            throw new IllegalStateException("system call " + number + " failed", e);
        }
    }
}
