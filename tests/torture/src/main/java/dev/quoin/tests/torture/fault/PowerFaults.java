package dev.quoin.tests.torture.fault;

import dev.quoin.tests.torture.cluster.Member;
import dev.quoin.tests.torture.machine.DataFiles;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** Power losses, in which machines lose all data that they have not synced. */
final class PowerFaults {
    private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(5);
    private static final long MAX_NANOS_INTO_FLUSH = 10_000_000;
    private static final int MAX_MILLIS_INTO_RECOVERY = 4000;

    private PowerFaults() {}

    static Runnable cutOne(Round round, Member victim) {
        return cut(round, victim, List.of(victim));
    }

    /** Cuts the power of all members, so that none can restore what another failed to sync. */
    static Runnable cutAll(Round round, Member victim) {
        return cut(round, victim, round.cluster.servers());
    }

    /** Half of the cuts are aimed at a flush of the victim's store, and 25% are repeated during the recovery. */
    private static Runnable cut(Round round, Member victim, List<Member> members) {
        round.impaired.addAll(members);
        long nanosIntoFlush = round.random.nextLong(MAX_NANOS_INTO_FLUSH);
        if (round.random.nextBoolean()
                && DataFiles.awaitWrite(
                        victim.dataDirectory().resolve(victim.isEtcd() ? "member/snap" : "member/store"),
                        FLUSH_TIMEOUT)) {
            LockSupport.parkNanos(nanosIntoFlush);
            round.journal.count("power losses during a store write", 1);
        }
        Runnable powerOn = powerOff(round, members);
        return () -> {
            powerOn.run();
            if (round.random.nextInt(4) == 0) {
                round.sleepUpTo(MAX_MILLIS_INTO_RECOVERY);
                round.journal.count("power losses during a recovery", 1);
                powerOff(round, members).run();
            }
        };
    }

    /** Disconnects the machines first, because a machine without power sends neither errors nor TCP resets. */
    private static Runnable powerOff(Round round, List<Member> members) {
        Runnable reconnect = NetworkFaults.unplug(round, members);
        members.forEach(Member::allowProcessToFail);
        members.forEach(member -> member.volume().fail());
        round.journal.event("  power is off on " + members);
        for (Member member : members) {
            member.kill();
            member.volume().remount();
        }
        return () -> {
            reconnect.run();
            members.forEach(Member::start);
        };
    }
}
