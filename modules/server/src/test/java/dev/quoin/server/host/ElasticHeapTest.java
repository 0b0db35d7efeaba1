package dev.quoin.server.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.testkit.host.SimHost;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests when full collections are requested. {@code HeapIT} tests the real heap. */
class ElasticHeapTest {
    private static final long MEBI = 1 << 20;
    private static final long BUDGET = 256 * MEBI;

    private final SimHost host = SimHost.alone(1);
    private final ModelHeap heap = new ModelHeap();

    @Test
    void garbageStaysWithinBudget() {
        try (ElasticHeap watched = new ElasticHeap(host, heap, BUDGET)) {
            heap.live = 20 * MEBI;
            promote(10_000);
            assertThat(heap.peak).isBetween(BUDGET / 2, BUDGET / 2 + 20 * MEBI);
        }
    }

    @Test
    void collectsLessOftenWithMoreLiveObjects() {
        try (ElasticHeap watched = new ElasticHeap(host, heap, BUDGET)) {
            heap.live = 200 * MEBI;
            promote(1000);
            assertThat(heap.collections).isBetween(8, 12);
        }
    }

    @Test
    void idleMemberCollectsOnlyWhileOverBudget() {
        try (ElasticHeap watched = new ElasticHeap(host, heap, BUDGET)) {
            heap.live = 400 * MEBI;
            host.simulation().runFor(Duration.ofSeconds(1));
            heap.garbage = 200 * MEBI;
            heap.live = 200 * MEBI;
            host.simulation().runFor(Duration.ofHours(1));
            assertThat(heap.garbage).isZero();
            assertThat(heap.collections).isEqualTo(2);
        }
    }

    @Test
    void lightLoadKeepsHeapNearLiveData() {
        try (ElasticHeap watched = new ElasticHeap(host, heap, BUDGET)) {
            // Another class collects the heap after a burst.
            heap.live = 150 * MEBI;
            host.simulation().runFor(Duration.ofSeconds(1));
            heap.live = 12 * MEBI;
            for (int minute = 0; minute < 200; minute++) {
                promote(1);
                host.simulation().runFor(Duration.ofMinutes(1));
            }
            assertThat(heap.peak).isLessThan(50 * MEBI);
            assertThat(heap.collections).isLessThan(10);
        }
    }

    /** Promotes garbage to the old generation at 200 MiB/s, after the watcher has noticed the load. */
    private void promote(int mebibytes) {
        for (int i = 0; i < mebibytes; i++) {
            heap.garbage += MEBI;
            heap.peak = Math.max(heap.peak, heap.used());
            host.simulation().runFor(Duration.ofMillis(5));
        }
    }

    private static final class ModelHeap implements ElasticHeap.Heap {
        long live;
        long garbage;
        long peak;
        int collections;

        @Override
        public long used() {
            return live + garbage;
        }

        @Override
        public long oldUsed(long limit) {
            return used();
        }

        @Override
        public void collect() {
            collections++;
            garbage = 0;
        }
    }
}
