package dev.quoin.core.quota;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.host.Agent;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.testkit.host.SimHost;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Runs in virtual time. */
class PacedRejectionsTest {
    private static final int CAPACITY = 400;

    private final SimHost host = SimHost.alone(1);
    private final Agent timers = host.startAgent("timers", 16, () -> {});
    private final PacedRejections rejections = new PacedRejections(timers, host.clock(), CAPACITY);

    @Test
    void spreadsAFloodOverTimeAndThenRespondsPromptlyAgain() {
        List<RecordedCall> flood = reject(CAPACITY);

        host.simulation().runFor(Duration.ofMillis(100));
        assertThat(flood.stream().filter(RecordedCall::isEnded).count()).isBetween(100L, 200L);
        host.simulation().runFor(Duration.ofMillis(150));
        assertThat(flood).extracting(RecordedCall::text).containsOnly(EtcdError.NO_SPACE.text());

        List<RecordedCall> single = reject(1);
        host.simulation().runFor(Duration.ofMillis(10));
        assertThat(single).allMatch(RecordedCall::isEnded);
    }

    @Test
    void rejectsAtOnceWhenTheQueueIsFull() {
        List<RecordedCall> calls = reject(CAPACITY + 1);

        assertThat(calls).filteredOn(RecordedCall::isEnded).containsExactly(calls.getLast());
    }

    private List<RecordedCall> reject(int count) {
        List<RecordedCall> calls = Stream.generate(() -> new RecordedCall("put", Runnable::run, Map.of()))
                .limit(count)
                .toList();
        calls.forEach(call -> rejections.reject(call, EtcdError.NO_SPACE));
        return calls;
    }
}
