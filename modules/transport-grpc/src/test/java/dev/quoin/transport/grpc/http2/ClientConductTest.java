package dev.quoin.transport.grpc.http2;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests the ping and reset limits in virtual time. */
final class ClientConductTest {
    private final PingPolicy pings = new PingPolicy(Duration.ofSeconds(5));
    private final FrameRate resets = new FrameRate(10_000);
    /** Starts near the end of the clock's range, to test overflow. */
    private long now = Long.MAX_VALUE - 1000;

    private boolean pingAfter(long seconds, boolean hasStreams) {
        now += TimeUnit.SECONDS.toNanos(seconds);
        return pings.exceeded(now, hasStreams);
    }

    @Test
    void acceptsPingsAtAllowedRate() {
        for (int i = 0; i < 1000; i++) {
            assertThat(pingAfter(5, true)).isFalse();
        }
    }

    @Test
    void rejectsThirdEarlyPing() {
        assertThat(pingAfter(0, true)).isFalse();
        assertThat(pingAfter(4, true)).isFalse();
        assertThat(pingAfter(4, true)).isFalse();
        assertThat(pingAfter(4, true)).isTrue();
    }

    @Test
    void aClientWithoutStreamsMayPingEveryTwoHours() {
        assertThat(pingAfter(0, false)).isFalse();
        assertThat(pingAfter(7200, false)).isFalse();
        assertThat(pingAfter(7199, false)).isFalse();
        assertThat(pingAfter(7199, false)).isFalse();
        assertThat(pingAfter(7199, false)).isTrue();
    }

    @Test
    void serverOutputClearsPingStrikes() {
        for (int i = 0; i < 100; i++) {
            assertThat(pingAfter(0, true)).isFalse();
            assertThat(pingAfter(0, true)).isFalse();
            assertThat(pingAfter(0, true)).isFalse();
            pings.sent();
        }
    }

    @Test
    void limitsResetsTo10000PerSecond() {
        for (int i = 0; i < 10_000; i++) {
            assertThat(resets.exceeded(now)).isFalse();
        }
        assertThat(resets.exceeded(now)).isTrue();
    }

    @Test
    void resetsAreForgottenAfterASecond() {
        for (int i = 0; i < 100_000; i++) {
            assertThat(resets.exceeded(now)).isFalse();
            now += TimeUnit.MICROSECONDS.toNanos(101);
        }
    }
}
