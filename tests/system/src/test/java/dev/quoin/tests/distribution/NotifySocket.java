package dev.quoin.tests.distribution;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/** Simulates systemd's notification socket. */
final class NotifySocket implements AutoCloseable {
    private static final int AF_UNIX = 1;
    private static final int SOCK_DGRAM = 2;
    private static final int SOL_SOCKET = 1;
    private static final int SO_RCVTIMEO = 20;

    /** The timeout only guards against a hang. It is not a performance requirement. */
    private static final long TIMEOUT_SECONDS = 60;

    private final int socket;

    private NotifySocket(int socket) {
        this.socket = socket;
    }

    /** Binds to a path, or to an abstract socket if the name starts with {@code @}. */
    static NotifySocket bind(String name) throws Throwable {
        int socket =
                (int) function("socket", JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT).invokeExact(AF_UNIX, SOCK_DGRAM, 0);
        try (Arena arena = Arena.ofConfined()) {
            byte[] bytes = name.replace('@', '\0').getBytes(UTF_8);
            MemorySegment address = arena.allocate(2 + bytes.length, 2);
            address.set(JAVA_SHORT, 0, (short) AF_UNIX);
            MemorySegment.copy(bytes, 0, address, JAVA_BYTE, 2, bytes.length);
            int length = (int) address.byteSize();
            int bound = (int)
                    function("bind", JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT).invokeExact(socket, address, length);
            MemorySegment time = arena.allocate(JAVA_LONG, 2);
            time.set(JAVA_LONG, 0, TIMEOUT_SECONDS);
            int set = (int) function("setsockopt", JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT)
                    .invokeExact(socket, SOL_SOCKET, SO_RCVTIMEO, time, 16);
            if (bound != 0 || set != 0) {
                throw new AssertionError("cannot listen at " + name);
            }
        }
        return new NotifySocket(socket);
    }

    /** Waits for the next message. */
    String receive() throws Throwable {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment message = arena.allocate(1024);
            long length = (long) function("recv", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT)
                    .invokeExact(socket, message, 1024L, 0);
            if (length < 0) {
                throw new AssertionError("no notification received");
            }
            return new String(message.asSlice(0, length).toArray(JAVA_BYTE), UTF_8);
        }
    }

    @SuppressWarnings("restricted") // The JDK has no API for Unix datagram sockets.
    private static MethodHandle function(String name, MemoryLayout result, MemoryLayout... arguments) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(name), FunctionDescriptor.of(result, arguments));
    }

    @Override
    public void close() {
        try {
            int ignored = (int) function("close", JAVA_INT, JAVA_INT).invokeExact(socket);
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }
}
