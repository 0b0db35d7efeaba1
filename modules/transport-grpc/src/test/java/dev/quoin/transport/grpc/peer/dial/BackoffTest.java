package dev.quoin.transport.grpc.peer.dial;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class BackoffTest {
    @Test
    void dialsOftenOnlyForSomeTimeAfterLinkHasBroken() {
        Backoff backoff = new Backoff();
        assertThat(Duration.ofNanos(backoff.nextNanos(5))).hasSeconds(1);

        backoff.linkBroke();
        for (int failures = 0; failures < 50; failures++) {
            assertThat(Duration.ofNanos(backoff.nextNanos(failures))).isLessThanOrEqualTo(Duration.ofMillis(100));
        }
        assertThat(Duration.ofNanos(backoff.nextNanos(50))).hasSeconds(1);
    }
}
