package dev.quoin.core.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.core.lease.TimedLease.Renewal;
import org.junit.jupiter.api.Test;

/** Tests renewals by threads that were delayed after reading the clock. */
class TimedLeaseTest {
    private static final long TTL = 2;
    private static final long END = 1000 * LeaseTiming.SECOND;

    private final TimedLease lease = new TimedLease(new LeaseTable.Row(7, TTL, 0), END);

    @Test
    void staleClockReadingCannotRenewExpiredLease() {
        assertThat(lease.end(END)).isTrue();
        assertThat(lease.renew(END - 1)).isEqualTo(Renewal.TOO_LATE);
        assertThat(lease.expiresAt()).isEqualTo(END);
    }

    @Test
    void leaseRenewedInTimeDoesNotExpire() {
        assertThat(lease.renew(END - 1)).isEqualTo(Renewal.DONE);
        assertThat(lease.end(END)).isFalse();
    }

    @Test
    void leaseThatExpiresWhileClearingCheckpointStaysExpired() {
        TimedLease noted = new TimedLease(new LeaseTable.Row(7, TTL, 1), END);
        assertThat(noted.renew(END - 1)).isEqualTo(Renewal.HAS_CHECKPOINT);
        assertThat(noted.end(END)).isTrue();
        assertThat(noted.endClearing(true, END + 1)).isFalse();
    }
}
