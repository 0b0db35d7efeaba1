package dev.quoin.core.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.core.health.Lag.Extent;
import org.junit.jupiter.api.Test;

class LagTest {
    private final Lag lag = new Lag(10);

    @Test
    void toleratesSteadyDelay() {
        for (long now = 0; now < 1000; now++) {
            assertThat(lag.sample(now, now + 40, now)).isEqualTo(Extent.SHORT);
        }
    }

    @Test
    void reportsGrowingDelayDespiteProgressUntilMemberCatchesUp() {
        for (long now = 0; now < 1000; now++) {
            assertThat(lag.sample(now, 2 * now, now) == Extent.LONG).isEqualTo(now > 100);
        }
        assertThat(lag.sample(1990, 2000, 1000)).isEqualTo(Extent.SHORT);
    }

    @Test
    void forgetsIndexThatIsNoLongerReported() {
        assertThat(lag.sample(5, 1000, 0)).isEqualTo(Extent.SHORT);
        assertThat(lag.sample(6, 6, 100)).isEqualTo(Extent.NONE);
    }

    @Test
    void idleTimeIsNotLackOfProgress() {
        assertThat(lag.sample(5, 5, 100)).isEqualTo(Extent.NONE);
        assertThat(lag.sample(5, 6, 109)).isEqualTo(Extent.SHORT);
        assertThat(lag.sample(5, 6, 110)).isEqualTo(Extent.IDLE);
    }
}
