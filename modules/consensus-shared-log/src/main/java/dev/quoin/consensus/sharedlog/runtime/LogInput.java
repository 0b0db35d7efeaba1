package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.api.log.LogBatch;
import dev.quoin.api.log.SharedLog;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.consensus.sharedlog.order.History;

/**
 * Reads the log with one request at a time, and retries during an outage. Runs on the apply thread.
 *
 * <p>This member's own records can be applied early, which saves the client a round trip. A record is applied as soon
 * as the log acknowledges it, if its position directly follows the last known position. The record is still read from
 * the log later, and must then match the applied copy.
 */
final class LogInput {
    private static final int MAX_BYTES = 1 << 20;
    private static final long RETRY_NANOS = 100_000_000;

    private final SharedLog log;
    private final Agent agent;
    private final Clock clock;
    private final History history;
    private final Reader reader;
    private final Outage outage = new Outage("read");
    /** The position of the last record passed to the reader. */
    private long position;
    /**
     * The position of the last record that was read from the log. Later records may already be applied, if this member
     * appended them.
     */
    private long seen;

    private boolean reading;
    /**
     * True if the last record must be read again to verify that it has not changed. Set after an outage or a restart.
     */
    private boolean checking;

    private boolean ended;
    private boolean paused;

    /** Receives the results of reads. */
    interface Reader {
        /** Receives the next consecutive records. */
        void took(LogBatch batch);

        /** Called if the log was trimmed past the read position. */
        void trimmed(long upTo);

        /** Called after a failed read. */
        void waits();

        /** Called if the log has lost records that were already read. */
        void broken(ClusterException cause);
    }

    LogInput(SharedLog log, Agent agent, Clock clock, History history, Reader reader, long position) {
        this.log = log;
        this.agent = agent;
        this.clock = clock;
        this.history = history;
        this.reader = reader;
        this.position = position;
        this.seen = position;
        this.checking = history.at(position) != 0;
    }

    Outage outage() {
        return outage;
    }

    /** Suspends reading until {@link #moveTo} is called. */
    void pause() {
        paused = true;
    }

    /** Resumes reading after the given position. */
    void moveTo(long to) {
        position = to;
        seen = to;
        paused = false;
        read();
    }

    /** Stops reading for good, because the log's content cannot be applied. */
    void end(ClusterException cause) {
        ended = true;
        outage.failedPermanently(cause, clock.nanoTime());
    }

    /** Starts a read, unless one is in flight. */
    void read() {
        if (reading || ended || paused) {
            return;
        }
        reading = true;
        long from = seen;
        log.read(checking ? seen - 1 : seen, MAX_BYTES, new Completion<>() {
            @Override
            public void done(LogBatch batch) {
                Tasks.deliver(agent, () -> took(from, batch));
            }

            @Override
            public void failed(ClusterException cause) {
                Tasks.deliver(agent, () -> refused(cause));
            }
        });
    }

    private void refused(ClusterException cause) {
        reading = false;
        if (!ended && cause.reason() != Reason.STOPPED) {
            checking = history.at(seen) != 0;
            outage.failed(cause, clock.nanoTime());
            agent.schedule(RETRY_NANOS, this::read);
            reader.waits();
        }
    }

    /**
     * Accepts records that this member appended and the log has acknowledged. If the records directly follow the
     * current position, they are applied without waiting until they are read back.
     */
    void appended(LogBatch own) {
        if (!ended && !paused && !checking && own.first() == position + 1) {
            take(own);
        }
    }

    private void took(long from, LogBatch batch) {
        reading = false;
        if (ended || paused || from != seen) {
            read();
            return;
        }
        int known = Math.clamp(position + 1 - batch.first(), 0, batch.records().size());
        try {
            for (int i = 0; i < known; i++) {
                history.require(batch.first() + i, batch.records().get(i));
            }
        } catch (ClusterException e) {
            reader.broken(e);
            return;
        }
        checking = false;
        outage.over(clock.nanoTime());
        if (batch.first() > position + 1) {
            reader.trimmed(batch.first() - 1);
            return;
        }
        seen = Math.max(seen, batch.first() + batch.records().size() - 1);
        if (known == batch.records().size()) {
            read();
        } else {
            take(new LogBatch(
                    batch.first() + known,
                    batch.records().subList(known, batch.records().size())));
        }
    }

    private void take(LogBatch batch) {
        history.add(batch);
        position = batch.first() + batch.records().size() - 1;
        reader.took(batch);
    }
}
