package dev.quoin.core.relay;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LagTest {
    private final Lag lag = new Lag(10);

    @Test
    void toleratesSteadyDelay() {
        for (long now = 0; now < 1000; now++) {
            assertThat(lag.isExcessive(now, now + 40, now)).isFalse();
        }
    }

    @Test
    void reportsGrowingDelayDespiteProgressUntilMemberCatchesUp() {
        for (long now = 0; now < 1000; now++) {
            assertThat(lag.isExcessive(now, 2 * now, now)).isEqualTo(now > 100);
        }
        assertThat(lag.isExcessive(1990, 2000, 1000)).isFalse();
    }

    @Test
    void idleTimeIsNotLackOfProgress() {
        assertThat(lag.isExcessive(5, 5, 100)).isFalse();
        assertThat(lag.isExcessive(5, 6, 109)).isFalse();
        assertThat(lag.isExcessive(5, 6, 110)).isTrue();
    }
}
