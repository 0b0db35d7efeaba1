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
 * Collects Kafka's results for the records of one append, and completes the append when all results have arrived.
 * Thread-safe.
 *
 * <p>The engine resends the commands of a failed append unless the reason is {@code TIMEOUT}. An append may therefore
 * fail with another reason only if none of its records was stored. If a record was stored and then resent, a write
 * would be applied twice.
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
     * Creates a receipt. Must be called on the thread that sends the records.
     *
     * @param known a position that the log is known to have reached before this append
     */
    Receipt(Brokers brokers, KnownEnd knownEnd, long known, Completion<Long> done) {
        this.brokers = brokers;
        this.knownEnd = knownEnd;
        this.known = known;
        this.done = knownEnd.learning(done);
    }

    /**
     * Returns the callback for one more record. A failing producer may invoke the callback several times, so the
     * callback ignores all calls after the first.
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
     * Returns true if the producer rejected the record before queuing it. Such a rejection is reported on the sending
     * thread. A failure on the producer's own thread does not count, because a broker may have stored the record in an
     * earlier attempt.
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
