package dev.quoin.transport.grpc.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.host.Agent;
import dev.quoin.net.loop.EventLoops;
import dev.quoin.testkit.host.SimHost;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class LoopAgentTest {
    private final EventLoops loops = new EventLoops("test", 1, true);
    private final SimHost host = SimHost.alone(1);

    @AfterEach
    void stopLoop() {
        loops.close();
    }

    @Test
    void runsEveryTaskThatItAcceptedDuringClose() throws Exception {
        for (int round = 0; round < 50; round++) {
            Agent agent = start();
            AtomicInteger accepted = new AtomicInteger();
            AtomicInteger ran = new AtomicInteger();
            CountDownLatch busy = new CountDownLatch(1);
            Runnable offers = () -> {
                for (int i = 0; i < 2000; i++) {
                    if (agent.offer(ran::incrementAndGet)) {
                        accepted.incrementAndGet();
                    }
                    busy.countDown();
                }
            };
            List<Thread> producers = Stream.generate(() -> Thread.ofPlatform().start(offers))
                    .limit(2)
                    .toList();
            busy.await();
            agent.close();
            int ranAtClose = ran.get();
            for (Thread producer : producers) {
                producer.join();
            }
            assertThat(ranAtClose).isEqualTo(accepted.get());
        }
    }

    @Test
    void runsTimersBetweenBatchesOfAnEndlessStreamOfTasks() throws Exception {
        AtomicInteger batches = new AtomicInteger();
        CompletableFuture<Integer> batchesBeforeTimer = new CompletableFuture<>();
        Agent[] self = new Agent[1];
        Agent agent =
                new LoopAgent(loops.group().next(), host, "engine", 64, () -> self[0].offer(batches::incrementAndGet));
        self[0] = agent;
        agent.offer(() -> agent.schedule(0, () -> batchesBeforeTimer.complete(batches.get())));
        assertThat(batchesBeforeTimer.get(30, TimeUnit.SECONDS)).isLessThan(10);
        agent.close();
    }

    @Test
    void reportsAFailedTaskAsFatalAndRunsNothingAfterIt() {
        host.expectFatal();
        Agent agent = start();
        AtomicInteger ran = new AtomicInteger();
        agent.offer(() -> {
            agent.offer(ran::incrementAndGet);
            throw new IllegalStateException("broken");
        });
        agent.close();
        loops.close();
        assertThat(host.fatalReason()).contains("agent engine", "broken");
        assertThat(ran).hasValue(0);
    }

    private Agent start() {
        return new LoopAgent(loops.group().next(), host, "engine", 64, () -> {});
    }
}
