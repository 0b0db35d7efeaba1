package dev.quoin.core.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.support.HeapAccounts;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.core.response.CallQueue;
import dev.quoin.core.response.CallResponses;
import dev.quoin.testkit.host.SimHost;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class CallQueueTest {
    private static final Duration WORK = Duration.ofMillis(100);

    private final SimHost host = SimHost.alone(1);
    private final Queue<Runnable> inbox = new ArrayDeque<>();
    private int served;

    /** Calls with a timeout of 2 s arrive at 4 times the rate at which they can be served. */
    @Test
    void servesCallsInTimeUnderSustainedOverload() {
        CallQueue queue = queue(1 << 20);
        for (int tick = 1; tick <= 200; tick++) {
            long now = host.clock().nanoTime();
            for (int i = 0; i < 4; i++) {
                Call call = until(now + Duration.ofSeconds(2).toNanos());
                queue.submit(call, 0, () -> {
                    host.simulation().runFor(WORK);
                    served += call.isCancelled() ? 0 : 1;
                });
            }
            while (host.clock().nanoTime() == now) {
                inbox.remove().run();
            }
        }
        assertThat(served).isEqualTo(200);
    }

    @Test
    void failedTasksReleaseTheirTurnAndFullQueueRefuses() {
        CallQueue queue = queue(0);
        for (int i = 0; i < 2; i++) {
            queue.submit(call(), 0, () -> {
                throw CallResponses.refusal(StatusCode.UNKNOWN, "failed");
            });
        }
        RecordedCall refused = call();
        queue.submit(refused, 0, () -> served++);
        assertThat(refused.text()).isEqualTo("etcdserver: too many requests");

        inbox.remove().run();
        inbox.remove().run();
        queue.submit(call(), 0, () -> served++);
        inbox.remove().run();
        assertThat(served).isOne();
    }

    private CallQueue queue(long maxBytes) {
        return new CallQueue(new CallQueue.Limits(HeapAccounts.unlimited(), maxBytes, host.clock()), 1, inbox::add);
    }

    private static RecordedCall call() {
        return new RecordedCall("/test", Runnable::run, Map.of());
    }

    private Call until(long deadline) {
        return new ForwardedCall(call()) {
            @Override
            public long deadlineNanos() {
                return deadline;
            }

            @Override
            public boolean isCancelled() {
                return host.clock().nanoTime() - deadline >= 0;
            }
        };
    }
}
