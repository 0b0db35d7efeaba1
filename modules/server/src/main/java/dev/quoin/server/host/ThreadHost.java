package dev.quoin.server.host;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.api.host.Disk;
import dev.quoin.api.host.Host;
import dev.quoin.api.storage.StorageException;
import dev.quoin.server.metrics.PrometheusMeters;
import java.security.SecureRandom;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.helpers.BasicMarkerFactory;

/**
 * The production host of a node. Each agent runs on a platform thread, and files are stored in the operating system's
 * file system. Thread-safe.
 */
public final class ThreadHost implements Host {
    /** The exit code after {@link #fatal}. */
    public static final int FATAL_EXIT_CODE = 3;

    /** Marks the last line before the process halts. An asynchronous appender must wait until that line is written. */
    public static final Marker EXITING = new BasicMarkerFactory().getMarker("EXITING");

    private static final Logger LOG = LoggerFactory.getLogger(ThreadHost.class);

    private final Clock clock = new SystemClock();
    private final Disk disk;
    private final PrometheusMeters meters;
    private final IntConsumer halt;
    private volatile FailureExplainer blame = thrown -> null;
    private volatile Consumer<@Nullable Throwable> beforeHalt = cause -> {};
    private volatile Runnable recordFatalError = () -> {};
    private volatile @Nullable Runnable storeSync;

    /** Translates a failure into a more helpful message for the operator. */
    @FunctionalInterface
    public interface FailureExplainer {
        /** Returns a one-line explanation, or null if there is none. */
        @Nullable
        String line(Throwable thrown);
    }

    /**
     * Holds the secure random number generator. This class is initialized lazily, because creating the generator loads
     * Java's cryptography providers.
     */
    private static final class Secrets {
        static final SecureRandom GENERATOR = new SecureRandom();
    }

    /**
     * Creates a host that halts the JVM on a fatal error. Shutdown hooks are skipped, because further writes would be
     * unsafe.
     */
    public ThreadHost() {
        this(new PrometheusMeters(false), new FileDisk());
    }

    /** Creates a host that uses the given meters and disk, and halts the JVM on a fatal error. */
    public ThreadHost(PrometheusMeters meters, Disk disk) {
        this(meters, disk, Runtime.getRuntime()::halt);
    }

    /**
     * Creates a host with a custom fatal error handler.
     *
     * @param halt receives the exit code; if it returns, the fatal error is thrown
     */
    public ThreadHost(PrometheusMeters meters, Disk disk, IntConsumer halt) {
        this.meters = meters;
        this.disk = disk;
        this.halt = halt;
    }

    @Override
    public Clock clock() {
        return clock;
    }

    /**
     * Returns a new generator that is seeded by the operating system. It is not thread-safe, and must not be used for
     * secrets.
     */
    @Override
    public RandomGenerator random(String purpose) {
        return new SplittableRandom(Secrets.GENERATOR.nextLong());
    }

    @Override
    public RandomGenerator secrets() {
        return Secrets.GENERATOR;
    }

    @Override
    public Disk disk() {
        return disk;
    }

    @Override
    public Agent startAgent(String name, int inboxCapacity, Runnable afterBatch) {
        ThreadAgent agent = new ThreadAgent(this, name, inboxCapacity, afterBatch);
        agent.start();
        return agent;
    }

    @Override
    public PrometheusMeters meters() {
        return meters;
    }

    /**
     * Sets a function that explains fatal errors. The function may replace the reason passed to {@link #fatal} with a
     * more accurate reason.
     */
    public void blame(FailureExplainer known) {
        blame = known;
    }

    /** Sets a task that receives the cause of a fatal error before the process halts. */
    public void beforeHalt(Consumer<@Nullable Throwable> task) {
        beforeHalt = task;
    }

    /** Sets the task that records a fatal error for the next start. It must not wait long for the disk. */
    public void recordFatalErrorThrough(Runnable task) {
        recordFatalError = task;
    }

    /** Sets the task that syncs the member's store for {@link #fatalAfterSync}. */
    public void syncStoreThrough(Runnable task) {
        storeSync = task;
    }

    @Override
    public void fatalAfterSync(String reason, Throwable cause) {
        Runnable sync = storeSync;
        if (sync == null) {
            return;
        }
        try {
            sync.run();
        } catch (StorageException e) {
            LOG.debug("not exiting, because the store cannot be synced", e);
            return;
        }
        fatal(reason, cause);
    }

    @Override
    public void fatal(String reason, @Nullable Throwable cause) {
        try {
            String line = cause == null ? null : blame.line(cause);
            if (line == null) {
                LOG.error(EXITING, "exiting after a fatal error: {}", reason, cause);
            } else {
                LOG.error(EXITING, "exiting after a fatal error: {}", line);
            }
            beforeHalt.accept(cause);
            recordFatalError.run();
        } finally {
            halt.accept(FATAL_EXIT_CODE);
        }
        throw new IllegalStateException(reason, cause);
    }
}
