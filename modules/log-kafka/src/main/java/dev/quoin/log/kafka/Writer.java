package dev.quoin.log.kafka;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.log.kafka.client.Brokers;
import dev.quoin.log.kafka.client.Topic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/**
 * Passes appends to Kafka's idempotent producer, which batches and retries them without duplicates. Not thread-safe,
 * except for {@link #close}.
 */
final class Writer implements AutoCloseable {
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private final Brokers brokers;
    private final Topic topic;
    private final KnownEnd knownEnd;
    private List<Append> waiting = new ArrayList<>();
    private volatile @Nullable KafkaProducer<byte[], byte[]> producer;
    private volatile boolean closed;

    private record Append(long known, List<byte[]> records, Completion<Long> done) {}

    Writer(Brokers brokers, Topic topic, KnownEnd knownEnd) {
        this.brokers = brokers;
        this.topic = topic;
        this.knownEnd = knownEnd;
    }

    void add(long known, List<byte[]> records, Completion<Long> done) {
        waiting.add(new Append(known, records, done));
    }

    /**
     * Sends all queued appends. If Kafka is unreachable, all of the appends fail together after a single connection
     * attempt.
     */
    void flush() {
        List<Append> appends = waiting;
        waiting = new ArrayList<>();
        if (appends.isEmpty()) {
            return;
        }
        KafkaProducer<byte[], byte[]> ready;
        try {
            topic.require();
            knownEnd.require(appends.stream().mapToLong(Append::known).max().orElse(0));
            ready = producer();
        } catch (ClusterException e) {
            appends.forEach(append -> append.done.failed(e));
            return;
        }
        boolean sending = true;
        for (Append append : appends) {
            if (sending) {
                sending = send(ready, append);
            } else {
                append.done.failed(brokers.failure(Reason.IO, "not sent, because an earlier append failed"));
            }
        }
    }

    private KafkaProducer<byte[], byte[]> producer() {
        KafkaProducer<byte[], byte[]> made = producer;
        if (made == null) {
            made = brokers.producer();
            producer = made;
        }
        if (closed) {
            discard();
            throw brokers.failure(Reason.STOPPED, "the log is closed");
        }
        return made;
    }

    /**
     * Sends the records of an append. Stops and returns false at the first failure, because each further record could
     * block for another timeout.
     */
    private boolean send(KafkaProducer<byte[], byte[]> ready, Append append) {
        Receipt receipt = new Receipt(brokers, knownEnd, append.known, append.done);
        for (int i = 0; i < append.records.size() && !receipt.hasFailed(); i++) {
            Callback callback = receipt.expect();
            try {
                ready.send(new ProducerRecord<>(topic.partition().topic(), 0, null, append.records.get(i)), callback);
            } catch (KafkaException | IllegalStateException e) {
                // Discard the producer, because some failures leave it unusable.
                callback.onCompletion(null, e);
                discard();
            }
        }
        receipt.allSent();
        return !receipt.hasFailed();
    }

    private void discard() {
        KafkaProducer<byte[], byte[]> made = producer;
        producer = null;
        if (made != null) {
            made.close(CLOSE_TIMEOUT);
        }
    }

    @Override
    public void close() {
        closed = true;
        discard();
    }
}
