package dev.quoin.tests.torture.cluster;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The checks during and after a round of faults. Each waits for its condition, and reports a violation on timeout. */
public interface Monitor {
    /**
     * Requires that the members serve clients.
     *
     * @param diskIsFull true if a disk is full, which entitles the whole cluster to reject puts
     */
    void requireAvailable(List<Member> members, boolean diskIsFull, String situation);

    /** Requires that all members have recovered from the faults. */
    void requireRecovered(String situation);

    /** Waits for a condition that needs the given number of steps. Each step may take as long as the time bound. */
    void require(BooleanSupplier condition, int steps, Supplier<String> violation);
}
