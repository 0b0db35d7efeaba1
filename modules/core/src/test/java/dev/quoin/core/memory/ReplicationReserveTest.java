package dev.quoin.core.memory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.host.Meters;
import dev.quoin.api.support.HeapAccounts;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ReplicationReserveTest {
    private static final long HEAP_BYTES = 84 << 20;

    private final HeapLimit limit = new HeapLimit(HEAP_BYTES, 0, HEAP_BYTES / 5, Meters.NONE);
    private final AtomicLong used = new AtomicLong();
    private final HeapLimit.Resource leases = limit.register("leases", used::get);
    private final HeapAccounts.Account connections = limit.parent().open("connections", () -> 0);

    private long fillLeases() {
        while (leases.refusal(1 << 10) == null) {
            used.addAndGet(1 << 10);
        }
        return used.get();
    }

    @Test
    void clusterLeavesHeapForReplication() {
        long alone = fillLeases();
        used.set(0);
        limit.reserveForPeers(2);

        assertThat(fillLeases()).isBetween(alone / 2, alone - HEAP_BYTES / 8);
    }

    @Test
    void fullMemberStillAcceptsConnectionsAfterItGetsPeers() {
        long alone = fillLeases();
        limit.reserveForPeers(2);

        assertThat(connections.allowance()).isGreaterThan(HEAP_BYTES / 16);
        assertThat(fillLeases()).isEqualTo(alone);
    }
}
