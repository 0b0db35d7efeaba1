package dev.quoin.testkit.log;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The appends that a simulated log delays until a test releases them. */
final class HeldAppends {
    private final List<Runnable> deliveries = new ArrayList<>();
    private Predicate<byte[]> wanted = record -> false;

    void holdNext(Predicate<byte[]> record) {
        wanted = record;
    }

    /** Returns true if the append is held. */
    boolean offer(List<byte[]> records, Runnable delivery) {
        if (records.stream().noneMatch(wanted)) {
            return false;
        }
        wanted = record -> false;
        return deliveries.add(delivery);
    }

    void release() {
        wanted = record -> false;
        deliveries.forEach(Runnable::run);
        deliveries.clear();
    }
}
