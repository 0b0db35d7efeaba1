package dev.quoin.server.host;

import com.sun.management.HotSpotDiagnosticMXBean;
import dev.quoin.api.host.Agent;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.function.ToLongFunction;

/**
 * Enlarges the young generation of a member that collects it several times per second. The young generation is always
 * resident, so the launcher starts with a small one, and the serial collector ignores the allocation rate. Any later
 * full collection shrinks it again. Runs on the agent of {@link ElasticHeap}.
 */
final class YoungGeneration {
    private static final long BUSY_NANOS = Duration.ofMillis(250).toNanos();
    private static final long IDLE_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long RETRY_NANOS = Duration.ofMinutes(1).toNanos();
    /** The number of consecutive checks that must find a collection. */
    private static final int BUSY_CHECKS = 4;

    /** The JVM's young generation. */
    interface Space {
        /** Returns true if it was collected since the last call. */
        boolean wasCollected();

        /** Gives it the size for a busy member, unless it has that size. Returns false if it cannot grow. */
        boolean enlarge();
    }

    private final Agent agent;
    private final Space space;
    private int busyChecks;

    YoungGeneration(Agent agent, Space space) {
        this.agent = agent;
        this.space = space;
    }

    void start() {
        agent.schedule(IDLE_NANOS, this::check);
    }

    private void check() {
        busyChecks = space.wasCollected() ? busyChecks + 1 : 0;
        long delay = busyChecks > 0 ? BUSY_NANOS : IDLE_NANOS;
        if (busyChecks == BUSY_CHECKS) {
            busyChecks = 0;
            delay = space.enlarge() ? IDLE_NANOS : RETRY_NANOS;
        }
        agent.schedule(delay, this::check);
    }

    /**
     * The young generation of the serial collector. A full collection sizes the old generation by the share that must
     * be free, which can be changed at run time. With the launcher's options, the young one gets half of that size.
     */
    static final class Serial implements Space {
        private static final long BUSY_OLD_BYTES = 80 << 20;
        private static final long MIN_BUSY_YOUNG_BYTES = 30 << 20;
        private static final String MIN_FREE = "MinHeapFreeRatio";
        private static final String MAX_FREE = "MaxHeapFreeRatio";

        /** Detects collections without the management classes, which a lightly loaded member need not load. */
        private WeakReference<Object> sentinel = new WeakReference<>(new Object());

        @Override
        public boolean wasCollected() {
            boolean collected = sentinel.refersTo(null);
            sentinel = new WeakReference<>(new Object());
            return collected;
        }

        @Override
        public boolean enlarge() {
            // The first attempt takes garbage for live data, and so may ask for too little.
            for (int attempt = 0; attempt < 2 && !isLarge(); attempt++) {
                collect(bytes("Tenured Gen", MemoryUsage::getUsed));
            }
            return isLarge();
        }

        private static void collect(long live) {
            HotSpotDiagnosticMXBean options = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
            String minFree = options.getVMOption(MIN_FREE).getValue();
            String maxFree = options.getVMOption(MAX_FREE).getValue();
            // The JVM refuses a minimum above the maximum.
            options.setVMOption(MAX_FREE, "100");
            options.setVMOption(MIN_FREE, Integer.toString(Math.clamp(100 - 100 * live / BUSY_OLD_BYTES, 40, 90)));
            System.gc();
            options.setVMOption(MIN_FREE, minFree);
            options.setVMOption(MAX_FREE, maxFree);
        }

        private static boolean isLarge() {
            return bytes("Eden Space", MemoryUsage::getCommitted)
                            + 2 * bytes("Survivor Space", MemoryUsage::getCommitted)
                    >= MIN_BUSY_YOUNG_BYTES;
        }

        private static long bytes(String name, ToLongFunction<MemoryUsage> kind) {
            return ManagementFactory.getMemoryPoolMXBeans().stream()
                    .filter(pool -> pool.getName().equals(name))
                    .map(MemoryPoolMXBean::getUsage)
                    .mapToLong(kind)
                    .sum();
        }
    }
}
