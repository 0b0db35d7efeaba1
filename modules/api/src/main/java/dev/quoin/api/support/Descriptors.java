package dev.quoin.api.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;

/**
 * Divides the process's file descriptors. Each kind of inbound connection has a share, so that connections cannot take
 * the descriptors that the log, the store and the other kinds need. Thread-safe.
 */
public final class Descriptors {
    private static final int LIMIT = readLimit();
    /** For the JVM, the log, outbound connections, and connections that are about to be closed. */
    private static final int BASE = 256;

    private static final int PER_EVENT_LOOP = 4;
    private static final AtomicInteger EVENT_LOOPS = new AtomicInteger(defaultEventLoops());

    private static final int MIN_SHARE = 16;
    private static final int USUAL_STORE_FILES = 512;
    private static final AtomicInteger STORE_FILES = new AtomicInteger(Math.min(USUAL_STORE_FILES, maxStoreFiles()));

    /** The connections to the peer URLs. */
    public static final Descriptors PEERS = new Descriptors(() -> Math.max(4 * MIN_SHARE, LIMIT / 16));
    /** The connections to the metrics URLs. */
    public static final Descriptors METRICS = new Descriptors(() -> LIMIT / 32);
    /** The connections to the client URLs. A member has two stores while it installs a snapshot. */
    public static final Descriptors CLIENTS = new Descriptors(() ->
            LIMIT - BASE - PER_EVENT_LOOP * EVENT_LOOPS.get() - 2 * STORE_FILES.get() - PEERS.size() - METRICS.size());

    private final IntSupplier size;
    private final AtomicInteger used = new AtomicInteger();

    private Descriptors(IntSupplier size) {
        this.size = size;
    }

    private static int readLimit() {
        String name = "Max open files";
        try {
            for (String line : Files.readAllLines(Path.of("/proc/self/limits"))) {
                if (line.startsWith(name)) {
                    String values = line.substring(name.length()).strip();
                    return Integer.parseInt(values.substring(0, values.indexOf(' ')));
                }
            }
            return Integer.MAX_VALUE;
        } catch (IOException | NumberFormatException e) {
            return Integer.MAX_VALUE;
        }
    }

    /** Returns the process's limit, or {@link Integer#MAX_VALUE} if it is unknown. */
    public static int limit() {
        return LIMIT;
    }

    /** Returns one event loop per usable processor, unless those would take more than 1/16 of the descriptors. */
    private static int defaultEventLoops() {
        return Math.clamp(LIMIT / 16 / PER_EVENT_LOOP, 1, HeapSize.processors());
    }

    /** Reserves descriptors for the event loops of a transport, and returns their number. 0 asks for the default. */
    public static int reserveEventLoops(int wanted) {
        int granted = wanted > 0 ? wanted : defaultEventLoops();
        EVENT_LOOPS.accumulateAndGet(granted, Math::max);
        return granted;
    }

    /** Returns the largest number of files that one store may keep open. */
    public static int maxStoreFiles() {
        return Math.max(MIN_SHARE, LIMIT / 8);
    }

    /** Reserves descriptors for the files of a store, and returns their number, which may be less than wanted. */
    public static int reserveStoreFiles(int wanted) {
        int granted = Math.min(wanted, maxStoreFiles());
        STORE_FILES.accumulateAndGet(granted, Math::max);
        return granted;
    }

    /** Returns the number of descriptors in this share. */
    public int size() {
        return Math.max(MIN_SHARE, size.getAsInt());
    }

    /** Counts an accepted connection. The caller must close a connection if that leaves an {@link #excess}. */
    public void take() {
        used.incrementAndGet();
    }

    /** Counts a closed connection. */
    public void release() {
        used.decrementAndGet();
    }

    /** Returns the number of connections beyond this share; 0 or less if there are none. */
    public int excess() {
        return used.get() - size();
    }
}
