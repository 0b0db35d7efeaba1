package dev.quoin.server.node;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies systemd when the node is ready and when it is stopping. etcd's service is of {@code Type=notify}, and
 * systemd kills such a service if it never reports readiness. Java has no Unix datagram sockets, so this class calls
 * the C library. No native code is loaded unless {@code NOTIFY_SOCKET} is set.
 */
final class ServiceManager {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceManager.class);

    private static final int AF_UNIX = 1;
    private static final int SOCK_DGRAM = 2;
    private static final int FAMILY_BYTES = 2;

    private ServiceManager() {}

    static void ready() {
        notifySystemd("READY=1");
    }

    static void stopping() {
        notifySystemd("STOPPING=1");
    }

    private static void notifySystemd(String state) {
        String socket = System.getenv("NOTIFY_SOCKET");
        if (socket == null || socket.isEmpty()) {
            return;
        }
        boolean sent = false;
        try {
            sent = send(socket, state);
        } catch (Throwable e) {
            LOG.debug("the C library cannot be called", e);
        }
        if (!sent) {
            LOG.atWarn()
                    .addKeyValue("socket", socket)
                    .addKeyValue("state", state)
                    .log("failed to notify systemd");
        }
    }

    @SuppressWarnings("restricted") // The launcher enables native access for this module.
    private static boolean send(String name, String state) throws Throwable {
        Linker linker = Linker.nativeLinker();
        SymbolLookup library = linker.defaultLookup();
        MethodHandle open = linker.downcallHandle(
                library.findOrThrow("socket"), FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT));
        MethodHandle send = linker.downcallHandle(
                library.findOrThrow("sendto"),
                FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT));
        MethodHandle close =
                linker.downcallHandle(library.findOrThrow("close"), FunctionDescriptor.of(JAVA_INT, JAVA_INT));
        int socket = (int) open.invokeExact(AF_UNIX, SOCK_DGRAM, 0);
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment address = address(arena, name);
            MemorySegment text = arena.allocateFrom(state);
            long length = state.length();
            int addressLength = (int) address.byteSize();
            return (long) send.invokeExact(socket, text, length, 0, address, addressLength) == length;
        } finally {
            int ignored = (int) close.invokeExact(socket);
        }
    }

    /**
     * Builds the address of a Unix domain socket. A leading {@code @} in the name denotes an abstract socket, and is
     * replaced by the zero byte that the kernel expects.
     */
    private static MemorySegment address(Arena arena, String name) {
        byte[] bytes = name.getBytes(UTF_8);
        if (bytes[0] == '@') {
            bytes[0] = 0;
        }
        MemorySegment address = arena.allocate(FAMILY_BYTES + bytes.length, JAVA_SHORT.byteAlignment());
        address.set(JAVA_SHORT, 0, (short) AF_UNIX);
        MemorySegment.copy(bytes, 0, address, JAVA_BYTE, FAMILY_BYTES, bytes.length);
        return address;
    }
}
