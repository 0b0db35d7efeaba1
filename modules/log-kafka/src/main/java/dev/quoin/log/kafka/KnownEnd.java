package dev.quoin.log.kafka;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.log.kafka.client.Brokers;
import dev.quoin.log.kafka.client.Topic;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The highest position that this client has read or seen acknowledged. Thread-safe. */
final class KnownEnd {
    private final Brokers brokers;
    private final Topic topic;
    private final AtomicLong position = new AtomicLong();
    private volatile @Nullable String loss;

    KnownEnd(Brokers brokers, Topic topic) {
        this.brokers = brokers;
        this.topic = topic;
    }

    void learn(long known) {
        position.accumulateAndGet(known, Math::max);
    }

    /**
     * Makes the next append check the topic first. Called after any failure, because the topic may have lost records
     * during the failure.
     */
    void forget() {
        position.set(0);
        topic.reexamine();
    }

    /**
     * Refuses all further appends. Called after an append has reused the position of a lost record. From then on, a
     * check of the topic's end offset can no longer detect the loss.
     */
    void refuseAppends(String why) {
        loss = why;
    }

    /** Wraps a completion so that the outcome of the append is recorded first. */
    Completion<Long> learning(Completion<Long> done) {
        return new Completion<>() {
            @Override
            public void done(Long last) {
                learn(last);
                done.done(last);
            }

            @Override
            public void failed(ClusterException cause) {
                forget();
                done.failed(cause);
            }
        };
    }

    /**
     * Checks that the topic has reached the given position. Queries Kafka only if that position is beyond the known
     * end.
     */
    void require(long known) {
        String why = loss;
        if (why != null) {
            throw brokers.failure(Reason.CORRUPT, why);
        }
        if (known > position.get()) {
            long end = topic.end();
            if (end < known) {
                throw brokers.failure(
                        Reason.CORRUPT, "the topic ends at " + end + " and held " + known + " before: it lost records");
            }
            learn(end);
        }
    }
}
