package dev.quoin.tests.torture.fault;

import dev.quoin.tests.torture.cluster.Member;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** Faults of the volume that holds a member's log and store. */
final class DiskFaults {
    private static final int MAX_STALL_MILLIS = 600;
    private static final Duration BETWEEN_STALLS = Duration.ofMillis(30);

    private DiskFaults() {}

    static Runnable fill(Round round, Member victim) {
        round.impaired.add(victim);
        round.diskIsFull = true;
        victim.volume().fill();
        return victim.volume()::free;
    }

    static Runnable slowDown(Round round, Member victim) {
        round.impaired.add(victim);
        SplittableRandom random = round.random.split();
        AtomicBoolean slow = new AtomicBoolean(true);
        CompletableFuture<Void> stalls = round.journal.fork("slow disk of " + victim, () -> {
            while (slow.get()) {
                victim.volume().stall(Duration.ofMillis(random.nextInt(MAX_STALL_MILLIS)));
                round.journal.sleep(BETWEEN_STALLS);
            }
        });
        return () -> {
            slow.set(false);
            stalls.join();
        };
    }

    static Runnable hang(Round round, Member victim) {
        round.impaired.add(victim);
        victim.volume().freeze();
        return victim.volume()::thaw;
    }

    /** Makes all I/O fail while the member still serves clients. It may exit, but must not give a wrong response. */
    static Runnable fail(Round round, Member victim) {
        round.impaired.add(victim);
        victim.allowProcessToFail();
        victim.volume().fail();
        return () -> {
            victim.kill();
            victim.volume().remount();
            victim.start();
        };
    }
}
