package dev.quoin.log.kafka;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Host;
import dev.quoin.api.log.LogBatch;
import dev.quoin.api.log.SharedLog;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.log.kafka.client.Brokers;
import dev.quoin.log.kafka.client.Topic;
import java.util.List;

/** The Kafka log. One thread appends and trims, and another reads. */
final class KafkaLog implements SharedLog {
    private static final int MAX_PENDING = 4096;

    private final Brokers brokers;
    private final Topic topic;
    private final String identity;
    private final Writer writer;
    private final LogReader reader;
    private final Agent writing;
    private final Agent reading;
    private volatile boolean closed;

    KafkaLog(Brokers brokers, Topic topic, String identity, Host host) {
        this.identity = identity;
        this.brokers = brokers;
        this.topic = topic;
        KnownEnd knownEnd = new KnownEnd(brokers, topic);
        writer = new Writer(brokers, topic, knownEnd);
        reader = new LogReader(brokers, topic, knownEnd);
        writing = host.startAgent("log-append", MAX_PENDING, writer::flush);
        reading = host.startAgent("log-read", 2, () -> {});
    }

    @Override
    public void append(long known, List<byte[]> records, Completion<Long> done) {
        Completion<Long> completion = orStopped(done);
        if (!writing.offer(() -> writer.add(known, records, completion))) {
            completion.failed(overloaded());
        }
    }

    @Override
    public void read(long after, int maxBytes, Completion<LogBatch> done) {
        Completion<LogBatch> completion = orStopped(done);
        Runnable task = () -> {
            LogBatch batch;
            try {
                batch = reader.read(after, maxBytes);
            } catch (ClusterException e) {
                completion.failed(e);
                return;
            }
            completion.done(batch);
        };
        if (!reading.offer(task)) {
            completion.failed(overloaded());
        }
    }

    @Override
    public String identity() {
        return identity;
    }

    @Override
    public void trim(long upTo, Completion<Long> done) {
        Completion<Long> completion = orStopped(done);
        if (!writing.offer(() -> trimNow(upTo, completion))) {
            completion.failed(overloaded());
        }
    }

    private void trimNow(long upTo, Completion<Long> completion) {
        try {
            topic.require();
            topic.trim(upTo).whenComplete((nothing, failure) -> {
                if (failure == null) {
                    completion.done(upTo);
                } else {
                    completion.failed(brokers.failure(Reason.IO, failure));
                }
            });
        } catch (ClusterException e) {
            completion.failed(e);
        }
    }

    private ClusterException overloaded() {
        return brokers.failure(Reason.IO, "more than " + MAX_PENDING + " requests are pending");
    }

    /**
     * Wraps a completion so that any failure after the log is closed is reported as STOPPED. Once closed, Kafka's
     * clients fail with a variety of errors.
     */
    private <T> Completion<T> orStopped(Completion<T> done) {
        return new Completion<>() {
            @Override
            public void done(T result) {
                done.done(result);
            }

            @Override
            public void failed(ClusterException cause) {
                done.failed(closed ? brokers.failure(Reason.STOPPED, "the log is closed") : cause);
            }
        };
    }

    @Override
    public void close() {
        closed = true;
        reader.wake();
        topic.close();
        writer.close();
        writing.close();
        reading.close();
        reader.close();
    }
}
