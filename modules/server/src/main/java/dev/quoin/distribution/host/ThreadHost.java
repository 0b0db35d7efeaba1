package dev.quoin.distribution.host;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.api.host.Disk;
import dev.quoin.api.host.Host;
import dev.quoin.distribution.metrics.PrometheusMeters;
import java.security.SecureRandom;
import java.util.SplittableRandom;
import java.util.function.IntConsumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The host of a node in production: each agent is a platform thread, files are the operating system's. Safe for use by
 * any thread.
 */
public final class ThreadHost implements Host {
    /** What the process ends with after {@link #fatal}. */
    public static final int FATAL_EXIT_CODE = 3;

    private static final Logger LOG = LoggerFactory.getLogger(ThreadHost.class);

    private final Clock clock = new SystemClock();
    private final Disk disk;
    private final PrometheusMeters meters;
    private final IntConsumer halt;
    private volatile Blame blame = thrown -> null;

    /** Knows what people should be told of something that was thrown; null where it is no more than that. */
    @FunctionalInterface
    public interface Blame {
        /** One line, or null. */
        @Nullable
        String line(Throwable thrown);
    }

    /** Made at its first use, which loads Java's providers of cryptography. */
    private static final class Secrets {
        static final SecureRandom GENERATOR = new SecureRandom();
    }

    /**
     * A host whose fatal end ends the JVM at once, without shutdown hooks: they could write what must not be written
     * any more.
     */
    public ThreadHost() {
        this(new PrometheusMeters(false), new FileDisk());
    }

    /** The same with meters and files of the caller's. */
    public ThreadHost(PrometheusMeters meters, Disk disk) {
        this(meters, disk, Runtime.getRuntime()::halt);
    }

    /**
     * The same with another fatal end.
     *
     * @param halt gets the code that a process would end with; what is fatal is thrown when it returns
     */
    public ThreadHost(PrometheusMeters meters, Disk disk, IntConsumer halt) {
        this.meters = meters;
        this.disk = disk;
        this.halt = halt;
    }

    /** Loads what takes time before there is a host. */
    public static void prepare() {
        Secrets.GENERATOR.nextLong();
    }

    @Override
    public Clock clock() {
        return clock;
    }

    /** A generator seeded by the operating system; for one thread at a time. Not for secrets. */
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
        agent.thread.start();
        return agent;
    }

    @Override
    public PrometheusMeters meters() {
        return meters;
    }

    /** Sets who is asked for a better reason than the one that {@link #fatal} is given. */
    public void blame(Blame known) {
        blame = known;
    }

    @Override
    public void fatal(String reason, @Nullable Throwable cause) {
        try {
            String line = cause == null ? null : blame.line(cause);
            if (line == null) {
                LOG.error("ending the process: {}", reason, cause);
            } else {
                LOG.error("ending the process: {}", line);
            }
        } finally {
            halt.accept(FATAL_EXIT_CODE);
        }
        throw new IllegalStateException(reason, cause);
    }
}
