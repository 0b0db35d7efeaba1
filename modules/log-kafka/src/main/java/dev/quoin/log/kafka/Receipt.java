package dev.quoin.log.kafka;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.log.kafka.client.Brokers;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Collects Kafka's results for the records of one append, and completes the append when all have arrived. Thread-safe.
 *
 * <p>The engine resends the commands of a failed append unless the reason is {@code TIMEOUT}. Any other reason must
 * therefore mean that no record was stored, or a write would be applied twice.
 */
final class Receipt {
    private final Brokers brokers;
    private final KnownEnd knownEnd;
    private final long known;
    private final Completion<Long> done;
    private final Thread sender = Thread.currentThread();
    /** The number of missing results, plus one until {@link #allSent} is called. */
    private int pending = 1;

    private long first = Long.MAX_VALUE;
    private long last;
    private boolean unsure;
    private @Nullable Exception failure;

    /**
     * Creates a receipt on the thread that sends the records.
     *
     * @param known a position that the log must have held before
     */
    Receipt(Brokers brokers, KnownEnd knownEnd, long known, Completion<Long> done) {
        this.brokers = brokers;
        this.knownEnd = knownEnd;
        this.known = known;
        this.done = knownEnd.learning(done);
    }

    /**
     * Returns the callback for one more record. Only its first call counts, because a failing producer may repeat it.
     */
    synchronized Callback expect() {
        pending++;
        AtomicBoolean called = new AtomicBoolean();
        return (record, exception) -> {
            if (!called.getAndSet(true)) {
                add(record, exception);
                release();
            }
        };
    }

    /** Declares that no more records follow. */
    void allSent() {
        release();
    }

    synchronized boolean hasFailed() {
        return failure != null;
    }

    private synchronized void add(@Nullable RecordMetadata record, @Nullable Exception exception) {
        if (exception != null) {
            failure = exception;
            unsure |= !isRefusal(exception);
        } else if (record != null) {
            first = Math.min(first, record.offset() + 1);
            last = Math.max(last, record.offset() + 1);
        }
    }

    /**
     * Returns true if the producer rejected the record before queuing it. A failure on the producer's own thread may
     * come from a retry of a record that a broker has stored.
     */
    private boolean isRefusal(Exception failure) {
        return Thread.currentThread() == sender
                && (failure instanceof RecordTooLargeException
                        || failure instanceof AuthorizationException
                        || failure instanceof TimeoutException);
    }

    private void release() {
        ClusterException problem;
        long position;
        synchronized (this) {
            if (--pending > 0) {
                return;
            }
            problem = problem();
            position = last;
        }
        if (problem == null) {
            done.done(position);
        } else {
            done.failed(problem);
        }
    }

    private @Nullable ClusterException problem() {
        if (first <= known) {
            String why = "the topic continues at " + first + " and held " + known + " before: it lost records";
            knownEnd.refuseAppends(why);
            return brokers.failure(Reason.TIMEOUT, why);
        }
        return failure == null ? null : brokers.failure(unsure || last > 0 ? Reason.TIMEOUT : Reason.IO, failure);
    }
}
