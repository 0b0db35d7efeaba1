package dev.quoin.log.kafka;

import dev.quoin.api.log.LogBatch;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.log.kafka.client.Brokers;
import dev.quoin.log.kafka.client.Topic;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Reads with Kafka's consumer. Not thread-safe, except for {@link #wake}. */
final class LogReader implements AutoCloseable {
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private final Brokers brokers;
    private final Topic topic;
    private final KnownEnd knownEnd;
    /** Records that were fetched but not yet returned, because they did not fit in the size limit of the last read. */
    private final ArrayDeque<ConsumerRecord<byte[], byte[]>> held = new ArrayDeque<>();

    private volatile @Nullable KafkaConsumer<byte[], byte[]> consumer;
    private volatile boolean closed;

    /** The next offset to return, or -1 if a seek is needed. */
    private long next = -1;

    LogReader(Brokers brokers, Topic topic, KnownEnd knownEnd) {
        this.brokers = brokers;
        this.topic = topic;
        this.knownEnd = knownEnd;
    }

    LogBatch read(long after, int maxBytes) {
        try {
            return fetch(after, maxBytes);
        } catch (ClusterException e) {
            knownEnd.forget();
            throw e;
        }
    }

    private LogBatch fetch(long after, int maxBytes) {
        topic.require();
        KafkaConsumer<byte[], byte[]> ready = consumer();
        try {
            if (next != after) {
                held.clear();
                ready.seek(topic.partition(), after);
                next = after;
            }
            while (held.isEmpty()) {
                poll(ready);
            }
            return take(maxBytes);
        } catch (LogTruncationException e) {
            next = -1;
            throw brokers.failure(Reason.CORRUPT, e);
        } catch (OffsetOutOfRangeException e) {
            next = -1;
            return beginning(ready, after);
        } catch (KafkaException e) {
            next = -1;
            throw brokers.failure(Reason.IO, e);
        }
    }

    private KafkaConsumer<byte[], byte[]> consumer() {
        KafkaConsumer<byte[], byte[]> made = consumer;
        if (made == null) {
            made = brokers.consumer();
            made.assign(Set.of(topic.partition()));
            consumer = made;
        }
        if (closed) {
            throw brokers.failure(Reason.STOPPED, "the log is closed");
        }
        return made;
    }

    private void poll(KafkaConsumer<byte[], byte[]> ready) {
        Duration timeout = brokers.timeout().dividedBy(2);
        ready.poll(timeout).records(topic.partition()).forEach(held::add);
        if (held.isEmpty()) {
            // poll() does not fail while the brokers are down, so detect an outage with endOffsets(), which does fail.
            ready.endOffsets(Set.of(topic.partition()), timeout);
        }
    }

    private LogBatch take(int maxBytes) {
        List<byte[]> records = new ArrayList<>();
        long first = held.element().offset() + 1;
        long bytes = 0;
        do {
            byte[] record = held.remove().value();
            bytes += record.length;
            records.add(record);
        } while (!held.isEmpty() && bytes + held.element().value().length <= maxBytes);
        next = first - 1 + records.size();
        knownEnd.learn(next);
        return new LogBatch(first, records);
    }

    /**
     * Handles a read position that is out of range. If the log was trimmed past the position, returns an empty batch at
     * the log's new start. If the log ends before the position, throws an exception.
     */
    private LogBatch beginning(KafkaConsumer<byte[], byte[]> ready, long after) {
        TopicPartition partition = topic.partition();
        try {
            long end = ready.endOffsets(Set.of(partition)).getOrDefault(partition, 0L);
            if (end < after) {
                throw brokers.failure(
                        Reason.CORRUPT, "the topic ends at " + end + " and held " + after + " before: it lost records");
            }
            long beginning = ready.beginningOffsets(Set.of(partition)).getOrDefault(partition, 0L);
            if (beginning <= after) {
                throw brokers.failure(Reason.IO, "the topic's offset range has changed: retry the read");
            }
            return new LogBatch(beginning + 1, List.of());
        } catch (KafkaException e) {
            throw brokers.failure(Reason.IO, e);
        }
    }

    /** Interrupts a blocked read. */
    void wake() {
        closed = true;
        KafkaConsumer<byte[], byte[]> made = consumer;
        if (made != null) {
            made.wakeup();
        }
    }

    @Override
    public void close() {
        KafkaConsumer<byte[], byte[]> made = consumer;
        if (made != null) {
            made.close(CloseOptions.timeout(CLOSE_TIMEOUT));
        }
    }
}
