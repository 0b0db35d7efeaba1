package dev.quoin.tests.torture.machine;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;

/** The Linux system calls that Java lacks. The constants are those of x86-64 and AArch64. */
final class Libc {
    static final int READ_ONLY = 0;
    static final int READ_WRITE = 2;

    private static final int CLOSE_ON_EXEC = 0x80000;
    private static final FunctionDescriptor TRANSFER = FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG);
    private static final MethodHandle READ = function("read", TRANSFER);
    private static final MethodHandle WRITE = function("write", TRANSFER);
    private static final MethodHandle CLOSE = function("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT));
    private static final MethodHandle OPEN =
            function("open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT), Linker.Option.firstVariadicArg(2));
    private static final MethodHandle IOCTL = function(
            "ioctl",
            FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS),
            Linker.Option.firstVariadicArg(2),
            Linker.Option.captureCallState("errno"));

    private Libc() {}

    static int open(Path path, int flags) {
        try (Arena arena = Arena.ofConfined()) {
            int descriptor = (int) call(OPEN, arena.allocateFrom(path.toString()), flags | CLOSE_ON_EXEC);
            if (descriptor < 0) {
                throw new IllegalStateException("cannot open " + path);
            }
            return descriptor;
        }
    }

    static void close(int descriptor) {
        call(CLOSE, descriptor);
    }

    /** Calls {@code ioctl} with a pointer to a copy of the argument. */
    static void ioctl(int descriptor, long request, MemorySegment argument, String what) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment errno = arena.allocate(Linker.Option.captureStateLayout());
            MemorySegment copy = arena.allocate(argument.byteSize(), Long.BYTES).copyFrom(argument);
            if ((int) call(IOCTL, errno, descriptor, request, copy) < 0) {
                throw new IllegalStateException("cannot " + what + ": errno " + errno.get(JAVA_INT, 0));
            }
        }
    }

    /** Returns the number of bytes read, or -1. */
    static long read(int descriptor, MemorySegment buffer) {
        return transfer(READ, descriptor, buffer);
    }

    /** Returns the number of bytes written, or -1. */
    static long write(int descriptor, MemorySegment bytes) {
        return transfer(WRITE, descriptor, bytes);
    }

    private static long transfer(MethodHandle function, int descriptor, MemorySegment bytes) {
        try {
            return (long) function.invokeExact(descriptor, bytes, bytes.byteSize());
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    private static Object call(MethodHandle function, Object... arguments) {
        try {
            return function.invokeWithArguments(arguments);
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    @SuppressWarnings("restricted")
    private static MethodHandle function(String name, FunctionDescriptor type, Linker.Option... options) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), type, options);
    }
}
