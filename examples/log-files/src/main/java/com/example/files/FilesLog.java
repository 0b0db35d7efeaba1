package com.example.files;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Host;
import dev.quoin.api.log.LogBatch;
import dev.quoin.api.log.SharedLog;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * Adapts a blocking client to the asynchronous contract. Reads have an agent of their own, so that a waiting read does
 * not delay appends. To use another service, keep this class and replace {@link Records}.
 */
final class FilesLog implements SharedLog {
    private static final int MAX_PENDING_CALLS = 1024;

    private final Records records;
    private final Agent writer;
    private final Agent reader;
    private volatile boolean closed;

    FilesLog(Records records, Host host) {
        this.records = records;
        this.writer = host.startAgent("log-writer", MAX_PENDING_CALLS, () -> {});
        this.reader = host.startAgent("log-reader", MAX_PENDING_CALLS, () -> {});
    }

    /** Fails with {@code TIMEOUT} if the outcome is unknown. After {@code IO}, the engine would append again. */
    @Override
    public void append(long known, List<byte[]> added, Completion<Long> done) {
        submit(writer, done, Reason.TIMEOUT, () -> records.append(known, added));
    }

    @Override
    public void read(long after, int maxBytes, Completion<LogBatch> done) {
        submit(reader, done, Reason.IO, () -> {
            while (!closed) {
                Optional<LogBatch> batch = records.read(after, maxBytes);
                if (batch.isPresent()) {
                    return batch.get();
                }
                records.awaitChange();
            }
            throw stopped();
        });
    }

    @Override
    public void trim(long upTo, Completion<Long> done) {
        submit(writer, done, Reason.TIMEOUT, () -> records.trim(upTo));
    }

    private <T> void submit(Agent agent, Completion<T> done, Reason onError, Callable<T> call) {
        if (!agent.offer(() -> complete(done, onError, call))) {
            done.failed(closed ? stopped() : new ClusterException(Reason.IO, records + " has too many pending calls"));
        }
    }

    private <T> void complete(Completion<T> done, Reason onError, Callable<T> call) {
        T result;
        try {
            if (closed) {
                throw stopped();
            }
            result = call.call();
        } catch (ClusterException e) {
            done.failed(e);
            return;
        } catch (Exception e) {
            done.failed(closed ? stopped() : new ClusterException(onError, records + ": " + e, e));
            return;
        }
        done.done(result);
    }

    private ClusterException stopped() {
        return new ClusterException(Reason.STOPPED, records + " is closed");
    }

    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        try {
            records.close();
        } catch (IOException e) {
            // Acknowledged records are already durable.
        }
        writer.close();
        reader.close();
    }
}
