package dev.quoin.testkit.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.host.Agent;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.testkit.host.SimHost;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the agents from {@link PeerTransport#startAgent}, whether they run on the transport or on the host. */
public interface PeerAgentCases extends PeerCases {
    @Test
    default void agentRunsTasksInOrderAndEndsTheBatch() {
        SimHost host = SimHost.alone(1);
        List<Integer> ran = new CopyOnWriteArrayList<>();
        AtomicInteger ranAtBatchEnd = new AtomicInteger();
        try (Agent agent = transport().startAgent(host, "engine", 100, () -> ranAtBatchEnd.set(ran.size()))) {
            IntStream.range(0, 100).forEach(i -> agent.offer(() -> ran.add(agent.isCurrent() ? i : -1)));
            await(host, () -> ranAtBatchEnd.get() == 100);
            assertThat(ran).isEqualTo(IntStream.range(0, 100).boxed().toList());
            assertThat(agent.isCurrent()).isFalse();
        }
    }

    @Test
    default void agentRejectsTasksWhenItsInboxIsFull() {
        SimHost host = SimHost.alone(1);
        AtomicInteger accepted = new AtomicInteger();
        AtomicInteger ran = new AtomicInteger();
        try (Agent agent = transport().startAgent(host, "engine", 8, () -> {})) {
            agent.offer(() -> {
                for (int i = 0; i < 100 && agent.offer(ran::incrementAndGet); i++) {
                    accepted.incrementAndGet();
                }
            });
            await(host, () -> ran.get() > 0 && ran.get() == accepted.get());
            assertThat(accepted.get()).isBetween(7, 8);
        }
    }

    @Test
    default void agentRunsTimersUnlessTheyAreCanceled() {
        SimHost host = SimHost.alone(1);
        List<String> ran = new CopyOnWriteArrayList<>();
        AtomicBoolean endedAfterTimer = new AtomicBoolean();
        try (Agent agent = transport().startAgent(host, "engine", 8, () -> endedAfterTimer.set(!ran.isEmpty()))) {
            agent.offer(() -> {
                agent.schedule(0, () -> ran.add("canceled")).cancel();
                agent.schedule(TimeUnit.MILLISECONDS.toNanos(5), () -> ran.add("due " + agent.isCurrent()));
            });
            await(host, endedAfterTimer::get);
            assertThat(ran).containsExactly("due true");
        }
    }

    @Test
    default void agentRunsAcceptedTasksEvenIfTheTransportClosesFirst() {
        PeerTransport transport = transport();
        AtomicInteger ran = new AtomicInteger();
        Agent agent = transport.startAgent(SimHost.alone(1), "engine", 100, () -> {});
        IntStream.range(0, 100).forEach(i -> agent.offer(ran::incrementAndGet));
        transport.close();
        agent.close();
        assertThat(ran).hasValue(100);
        assertThat(agent.offer(ran::incrementAndGet)).isFalse();
    }

    private PeerTransport transport() {
        return harness().open(CLUSTER, 1, PeerHarness.freeUrl());
    }

    /** Waits for a condition. Advances the simulated host meanwhile, because the agent may belong to that host. */
    private static void await(SimHost host, BooleanSupplier condition) {
        long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (!condition.getAsBoolean()) {
            assertThat(until - System.nanoTime()).as("time left for the agent").isPositive();
            host.simulation().runFor(Duration.ofMillis(1));
            Thread.yield();
        }
    }
}
