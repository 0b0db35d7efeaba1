package dev.quoin.log.kafka;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.log.kafka.client.Brokers;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.jspecify.annotations.Nullable;

/** Collects Kafka's results for the records of one append, and completes the append when all have arrived. */
final class Receipt implements Callback {
    private final Brokers brokers;
    private final long known;
    private final Completion<Long> done;
    private int left;
    private long last;
    private boolean unsure;
    private @Nullable Exception failure;

    /**
     * Waits for all records of an append.
     *
     * @param known a position that the log must have held before
     */
    Receipt(Brokers brokers, int records, long known, Completion<Long> done) {
        this.brokers = brokers;
        this.left = records;
        this.known = known;
        this.done = done;
    }

    @Override
    public void onCompletion(@Nullable RecordMetadata record, @Nullable Exception exception) {
        synchronized (this) {
            left--;
            if (exception != null) {
                failure = exception;
                unsure |= !isRefusal(exception);
            } else if (record != null) {
                last = Math.max(last, record.offset() + 1);
            }
            if (left > 0) {
                return;
            }
        }
        complete();
    }

    /** Returns true if the record was certainly rejected. Any other failure may occur after a broker accepted it. */
    private static boolean isRefusal(Exception failure) {
        return failure instanceof RecordTooLargeException || failure instanceof AuthorizationException;
    }

    private void complete() {
        ClusterException problem = problem();
        if (problem == null) {
            done.done(last);
        } else {
            done.failed(problem);
        }
    }

    private synchronized @Nullable ClusterException problem() {
        if (failure != null) {
            return brokers.failure(unsure || last > 0 ? Reason.TIMEOUT : Reason.IO, failure);
        }
        return last > known
                ? null
                : brokers.failure(
                        Reason.CORRUPT,
                        "the topic continues at " + last + " and held " + known + " before: it lost records");
    }
}
