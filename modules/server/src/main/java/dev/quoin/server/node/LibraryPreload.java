package dev.quoin.server.node;

import dev.quoin.api.host.KnobSettings;
import dev.quoin.core.node.Node;
import dev.quoin.net.loop.EventLoops;
import dev.quoin.server.host.ThreadHost;
import dev.quoin.server.host.Tuning;
import dev.quoin.server.log.Logging;
import java.util.Locale;
import java.util.zip.CRC32C;
import org.slf4j.LoggerFactory;

/**
 * Loads libraries on background threads while the main thread reads the configuration. Two threads that initialize one
 * library concurrently can deadlock in class initialization. Each library is therefore loaded by one thread, and the
 * main thread waits for that thread before using the library.
 */
public enum LibraryPreload {
    /** The time zone for log lines, protobuf, random numbers and checksums. */
    BASICS(() -> {
        Logging.prepare();
        Node.prepare();
        ThreadHost.prepare();
        new CRC32C().update(0);
    }),

    /** Netty and its native library. */
    NETWORK(EventLoops::prepare);

    @SuppressWarnings("ImmutableEnumChecker") // Each constant owns one thread, which starts at most once.
    private final Thread thread;

    LibraryPreload(Runnable load) {
        thread = Thread.ofPlatform()
                .name("head-start-" + name().toLowerCase(Locale.ROOT))
                .daemon()
                .unstarted(load);
    }

    /** Starts all preloading. Call this once, before anything else. */
    public static void begin() {
        if (!Tuning.of(KnobSettings.ofProcess()).preloadLibraries()) {
            return;
        }
        // Initialize SLF4J before starting the threads. If one of the threads initialized SLF4J, the messages of the
        // other threads would be buffered until SLF4J had found its provider.
        LoggerFactory.getILoggerFactory();
        for (LibraryPreload part : values()) {
            part.thread.start();
        }
    }

    /** Waits for loading to finish. Returns immediately if it was not started. */
    void await() {
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
