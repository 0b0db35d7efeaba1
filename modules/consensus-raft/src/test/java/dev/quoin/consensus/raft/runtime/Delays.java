package dev.quoin.consensus.raft.runtime;

import dev.quoin.testkit.consensus.SimMember;
import dev.quoin.testkit.host.DiskOperation;
import dev.quoin.testkit.host.SimDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.function.Supplier;

/** Blocks individual threads of a simulated member in virtual time. */
final class Delays {
    private static final long STEP_NANOS = Duration.ofMillis(20).toNanos();

    private Delays() {}

    /** Blocks the calling thread for the given virtual time. */
    static void block(SimMember member, Duration time) {
        SimDisk disk = member.host().disk();
        long end = member.host().simulation().now() + time.toNanos();
        disk.setMaxSyncNanos(STEP_NANOS);
        try {
            while (member.host().simulation().now() < end) {
                disk.syncDirectory(SimMember.DIRECTORY);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        disk.setMaxSyncNanos(0);
    }

    /** Blocks each thread that performs a disk operation of one kind. */
    static void blockEach(SimMember member, DiskOperation kind, Supplier<Duration> time) {
        member.host().disk().inject((operation, path) -> {
            if (operation == kind) {
                block(member, time.get());
            }
        });
    }

    /** Blocks the apply thread when it reaches a command. */
    static void blockApplyAt(SimMember member, String command, Duration time) {
        member.machine().onCommand(applied -> {
            if (applied.equals(command)) {
                block(member, time);
            }
        });
    }
}
