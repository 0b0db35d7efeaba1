package dev.quoin.core.read;

import dev.quoin.protocol.error.EtcdError;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * A read that waits to become linearizable.
 *
 * @param loop runs the read or the refusal callback
 * @param deadline on the host's clock, in nanoseconds
 */
record WaitingRead(Executor loop, Runnable read, Consumer<EtcdError> refused, long deadline) {
    void begin() {
        loop.execute(read);
    }

    void refuse(EtcdError error) {
        loop.execute(() -> refused.accept(error));
    }

    /** Returns the reads whose deadline has not passed, and adds the others to {@code late}. */
    static List<WaitingRead> withoutLate(List<WaitingRead> reads, long now, List<WaitingRead> late) {
        // Reads are in deadline order, and those of a retried round are at the front.
        if (reads.isEmpty() || now - reads.getFirst().deadline() <= 0) {
            return reads;
        }
        List<WaitingRead> inTime = new ArrayList<>(reads.size());
        reads.forEach(one -> (now - one.deadline() > 0 ? late : inTime).add(one));
        return inTime;
    }
}
