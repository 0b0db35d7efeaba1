package dev.quoin.core.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.host.Clock;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RepeatedRefusalsTest {
    private long now;
    private final RepeatedRefusals refusals = new RepeatedRefusals(new Clock() {
        @Override
        public long nanoTime() {
            return now;
        }

        @Override
        public long wallMillis() {
            return 0;
        }
    });

    @Test
    void attemptEndsOnThirdConnectionFromItsHost() {
        assertThat(refusals.isLast("a:1", 7)).isFalse();
        assertThat(refusals.isLast("a:1", 7)).isFalse();
        assertThat(refusals.isLast("a:2", 7)).isFalse();
        assertThat(refusals.isLast("b:3", 7)).isFalse();
        assertThat(refusals.isLast("a:3", 8)).isFalse();
        assertThat(refusals.isLast("a:3", 7)).isTrue();
    }

    @Test
    void rareAttemptsDoNotAddUp() {
        for (int port = 0; port < 10; port++) {
            now += Duration.ofMinutes(1).toNanos();
            assertThat(refusals.isLast("a:" + port, 7)).isFalse();
        }
    }
}
