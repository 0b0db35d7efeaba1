package dev.quoin.net.loop;

import io.netty.channel.epoll.Epoll;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks whether Netty's native sockets are available. If not, logs the fallback to Java's sockets once. */
final class NativeSockets {
    private static final Logger LOG = LoggerFactory.getLogger(NativeSockets.class);
    private static final boolean AVAILABLE = load();

    private NativeSockets() {}

    static boolean areAvailable() {
        return AVAILABLE;
    }

    private static boolean load() {
        Throwable cause = Epoll.unavailabilityCause();
        if (cause != null) {
            LOG.info(
                    "falling back to Java's sockets, which use more CPU; Netty's native library is unavailable: {}",
                    String.valueOf(cause.getMessage()).lines().findFirst().orElse(""));
        }
        return cause == null;
    }
}
