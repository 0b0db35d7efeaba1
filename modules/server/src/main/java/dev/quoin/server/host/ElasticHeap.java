package dev.quoin.server.host;

import dev.quoin.api.config.ConfigType;
import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.api.host.Host;
import dev.quoin.api.host.Meters;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a heap that may exceed its budget close to that budget, and reports any excess.
 *
 * <p>The serial collector runs a full collection only when the old generation cannot grow. With a maximum heap size of
 * many gigabytes, garbage would accumulate until it filled the machine. This class requests the collection when the old
 * generation reaches its share of the budget, or has grown by half since the last one. The JVM then shrinks the heap to
 * fit the live objects. Only the agent changes the state.
 */
public final class ElasticHeap implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ElasticHeap.class);

    private static final long BUSY_NANOS = Duration.ofMillis(25).toNanos();
    private static final long IDLE_NANOS = Duration.ofMillis(500).toNanos();
    /** The change in heap use between two checks above which the member counts as busy. */
    private static final long BUSY_BYTES = 2 << 20;

    /** The minimum time between the collections that find out whether an excess has ended. */
    private static final long RECHECK_NANOS = Duration.ofSeconds(5).toNanos();
    /** Those collections take at most the inverse of this factor of the time. */
    private static final int RECHECK_FACTOR = 100;

    /** A smaller old generation is collected at most this often, if it is {@link #WASTE_FACTOR} times its live data. */
    private static final long WASTE_NANOS = Duration.ofMinutes(5).toNanos();

    private static final int WASTE_FACTOR = 3;
    /** The live data of an idle member, which is assumed until the first collection. */
    private static final long IDLE_LIVE_BYTES = 12 << 20;

    private static final int INBOX = 2;

    /** The JVM's heap. */
    interface Heap {
        /** Returns the bytes that live and dead objects use. */
        long used();

        /** Returns the bytes in use in the old generation, or any smaller number if they are below {@code limit}. */
        long oldUsed(long limit);

        /** Runs a full collection, which moves all live objects to the old generation. */
        void collect();
    }

    private final Heap heap;
    private final long budget;
    private final Clock clock;
    private final Agent agent;
    private final Meters.Counter overruns;
    private volatile long excess;
    private long collectAtBytes;
    private long recheckAtNanos;
    private long lastUsed;
    private long live = IDLE_LIVE_BYTES;
    private long collectedAtNanos;

    ElasticHeap(Host host, Heap heap, long budget) {
        this.heap = heap;
        this.budget = budget;
        this.clock = host.clock();
        this.collectAtBytes = limitAfter(0);
        this.collectedAtNanos = clock.nanoTime();
        overruns = host.meters()
                .counter(
                        "quoin_heap_overruns_total",
                        "The number of times that live objects outgrew the heap's budget.");
        host.meters()
                .gauge(
                        "quoin_heap_excess_bytes",
                        "The live objects beyond the heap's budget, as of the last full collection.",
                        () -> (double) excess);
        agent = host.startAgent("heap", INBOX, () -> {});
        agent.schedule(BUSY_NANOS, this::check);
    }

    /** Watches the heap of this process, which must use the serial collector. */
    public static ElasticHeap watch(Host host, long budget) {
        ElasticHeap watched = new ElasticHeap(host, new SerialHeap(), budget);
        new YoungGeneration(watched.agent, new YoungGeneration.Serial()).start();
        return watched;
    }

    /** Returns the size of the old generation at which to collect. Half of the budget is for the young generation. */
    private long limitAfter(long bytes) {
        return Math.max(budget / 2, bytes + bytes / 2);
    }

    private void check() {
        long old = heap.oldUsed(budget / 2);
        boolean wastes = clock.nanoTime() - collectedAtNanos > WASTE_NANOS
                && heap.oldUsed(WASTE_FACTOR * live) > WASTE_FACTOR * live;
        if (old > collectAtBytes || wastes || excess > 0 && clock.nanoTime() - recheckAtNanos >= 0) {
            long begun = clock.nanoTime();
            heap.collect();
            long ended = clock.nanoTime();
            recheckAtNanos = ended + Math.max(RECHECK_NANOS, RECHECK_FACTOR * (ended - begun));
            collectedAtNanos = ended;
            live = heap.oldUsed(0);
            collectAtBytes = limitAfter(live);
            report(Math.max(0, live - budget));
        } else {
            // Other code also requests collections.
            collectAtBytes = Math.min(collectAtBytes, limitAfter(old));
            report(Math.clamp(old - budget, 0, excess));
        }
        long used = heap.used();
        live = Math.min(live, used);
        agent.schedule(Math.abs(used - lastUsed) > BUSY_BYTES ? BUSY_NANOS : IDLE_NANOS, this::check);
        lastUsed = used;
    }

    private void report(long now) {
        if (now > excess + excess / 4) {
            LOG.atWarn()
                    .addKeyValue("budget", ConfigType.bytes(budget))
                    .addKeyValue("excess-bytes", now)
                    .log("the heap exceeds its budget; raise --memory or the memory limit");
        } else if (now == 0 && excess > 0) {
            LOG.info("the heap is within its budget again");
        }
        if (now > 0 && excess == 0) {
            overruns.increment();
        }
        excess = now;
    }

    @Override
    public void close() {
        agent.close();
    }

    private static final class SerialHeap implements Heap {
        private final Runtime runtime = Runtime.getRuntime();
        /** Set on first use, because loading the management classes would slow down startup. */
        private @Nullable MemoryPoolMXBean old;

        @Override
        public long used() {
            return runtime.totalMemory() - runtime.freeMemory();
        }

        @Override
        public long oldUsed(long limit) {
            if (used() < limit) {
                return 0;
            }
            if (old == null) {
                old = ManagementFactory.getMemoryPoolMXBeans().stream()
                        .filter(pool -> pool.getName().equals("Tenured Gen"))
                        .findFirst()
                        .orElse(null);
            }
            return old == null ? used() : old.getUsage().getUsed();
        }

        @Override
        public void collect() {
            System.gc();
        }
    }
}
