package dev.quoin.distribution.node;

import dev.quoin.api.host.KnobSettings;
import dev.quoin.core.node.Node;
import dev.quoin.distribution.host.ThreadHost;
import dev.quoin.distribution.host.Tuning;
import dev.quoin.distribution.log.Logging;
import dev.quoin.net.loop.EventLoops;
import java.util.Locale;
import java.util.zip.CRC32C;
import org.slf4j.LoggerFactory;

/**
 * Loads libraries on threads of their own while the main thread still reads the configuration. Two threads that begin
 * to use one library at the same time can wait for each other's classes for ever, so each library is loaded by one of
 * these threads, and the main thread waits for it before it uses the library.
 */
public enum LibraryPreload {
    /** The zone that log lines are dated in, protobuf, random numbers and checksums. */
    BASICS(() -> {
        Logging.prepare();
        Node.prepare();
        ThreadHost.prepare();
        new CRC32C().update(0);
    }),

    /** Netty with its native part. */
    NETWORK(EventLoops::prepare);

    private final Thread thread;

    LibraryPreload(Runnable load) {
        thread = Thread.ofPlatform()
                .name("head-start-" + name().toLowerCase(Locale.ROOT))
                .daemon()
                .unstarted(load);
    }

    /** Begins with all of them; called once, and first of all. */
    public static void begin() {
        if (!Tuning.of(KnobSettings.ofProcess()).preloadLibraries()) {
            return;
        }
        // SLF4J would keep what is logged on one thread while another still looks for the provider.
        LoggerFactory.getILoggerFactory();
        for (LibraryPreload part : values()) {
            part.thread.start();
        }
    }

    /** Waits for the end; returns at once where nothing was begun. */
    void await() {
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
