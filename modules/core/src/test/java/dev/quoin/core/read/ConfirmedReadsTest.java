package dev.quoin.core.read;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.protocol.error.EtcdError;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A read starts once the store has applied its read index, and never waits forever. */
@Tag("full")
@Tag("gate")
class ConfirmedReadsTest {
    private final List<String> events = new ArrayList<>();

    @Test
    void readsBeginWhenTheirIndexIsApplied() {
        ConfirmedReads reads = new ConfirmedReads(3);
        reads.add(3, List.of(read("a", 0)));
        reads.add(5, List.of(read("b", 0), read("c", 0)));
        reads.add(7, List.of(read("d", 0)));
        assertThat(events).containsExactly("a");
        assertThat(reads.size()).isEqualTo(3);
        reads.applied(4);
        assertThat(events).containsExactly("a");
        reads.applied(6);
        assertThat(events).containsExactly("a", "b", "c");
        reads.applied(7);
        assertThat(events).containsExactly("a", "b", "c", "d");
        assertThat(reads.size()).isZero();
    }

    @Test
    void readsExpireAfterDeadline() {
        ConfirmedReads reads = new ConfirmedReads(0);
        reads.add(1, List.of(read("a", 10), read("b", 20)));
        List<WaitingRead> late = new ArrayList<>();
        reads.expire(15, late);
        assertThat(late).extracting(WaitingRead::deadline).containsExactly(10L);
        assertThat(reads.size()).isEqualTo(1);
        reads.applied(1);
        assertThat(events).containsExactly("b");
    }

    @Test
    void closeFailsWaitingAndLaterReads() {
        ConfirmedReads reads = new ConfirmedReads(0);
        reads.add(1, List.of(read("a", 0)));
        reads.close();
        reads.add(1, List.of(read("b", 0)));
        assertThat(events).containsExactly("a " + EtcdError.STOPPED.text(), "b " + EtcdError.STOPPED.text());
    }

    @Test
    void noReadIsLostDuringConcurrentApply() throws InterruptedException {
        int rounds = 100_000;
        ConfirmedReads reads = new ConfirmedReads(0);
        AtomicInteger round = new AtomicInteger();
        AtomicInteger begun = new AtomicInteger();
        Thread applying = Thread.ofPlatform().daemon().name("applying").start(() -> {
            for (int i = 1; i <= rounds; i++) {
                awaitValue(round, i);
                reads.applied(i);
            }
        });
        for (int i = 1; i <= rounds; i++) {
            round.set(i);
            reads.add(i, List.of(new WaitingRead(Runnable::run, begun::incrementAndGet, error -> {}, 0)));
            assertThat(awaitValue(begun, i)).as("read " + i + " has begun").isTrue();
        }
        applying.join();
    }

    private static boolean awaitValue(AtomicInteger counter, int value) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(10);
        while (counter.get() < value) {
            if (System.nanoTime() - deadline > 0) {
                return false;
            }
            Thread.yield();
        }
        return true;
    }

    private WaitingRead read(String name, long deadline) {
        return new WaitingRead(
                Runnable::run, () -> events.add(name), error -> events.add(name + " " + error.text()), deadline);
    }
}
