package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.consensus.Membership;
import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.api.log.LogBatch;
import dev.quoin.api.log.SharedLog;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.consensus.sharedlog.order.History;
import dev.quoin.consensus.sharedlog.order.Progress;
import dev.quoin.consensus.sharedlog.place.Mismatch;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the log with one request at a time, and retries during an outage. Runs on the apply thread.
 *
 * <p>The records that an append returns can be applied early, which saves the client a round trip. They must directly
 * follow the append's anchor, or include the last known record. They are still read from the log later, and must then
 * match the applied copies.
 *
 * <p>The log may have been replaced after a restart, a snapshot, a failed read or a long silence. The input is then in
 * doubt. It waits for a new record, which shows that the log is long enough, and reads the last known records again
 * before it passes on any other. Records are unique and stored once, so a log that has those records also has all
 * earlier ones.
 */
final class LogInput {
    private static final int MAX_BYTES = 1 << 20;
    private static final long RETRY_NANOS = 100_000_000;

    /** The number of records to compare. One is too few if a client of the log repeats an append after a failover. */
    private static final int OVERLAP = 64;

    private static final long NO_RECHECK = Long.MAX_VALUE;

    private final SharedLog log;
    private final long silenceNanos;
    private final Agent agent;
    private final Clock clock;
    private final History history;
    private final Reader reader;
    private final Verifier verifier;
    private final Outage outage = new Outage("read");
    /** The position of the last record passed to the reader. */
    private long position;
    /**
     * The position of the last record that was read from the log. Later records may already be applied, if an append
     * returned them.
     */
    private long seen;

    private boolean reading;
    /** The position after which to read again once the next read has succeeded. */
    private long recheckAfter = NO_RECHECK;

    /** Counts the calls of {@link #moveTo}, each of which makes the read in flight obsolete. */
    private int moves;

    private long lastReadAt;
    private boolean knowsStart;

    private @Nullable Runnable probe;
    private volatile @Nullable Anchor anchor;
    private volatile boolean inDoubt;
    private volatile boolean tooShort;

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

        /** Receives the position of the log's first record. */
        void startsAt(long first);

        /** Returns the progress of applying. */
        Progress progress();
    }

    /** Decides what follows if the log may not continue the state. */
    interface Verifier {
        /** Called if the log holds another record than the one that was read. */
        void differs(Mismatch mismatch);

        /** Called if the log ends before a position that was read. */
        void endsBefore(long position);

        /** Returns false if the first retained records from the founding position belong to another log. */
        boolean isOwnLog(LogBatch start);

        /** Returns true if only a matching checksum of the last known record allows reading on. */
        boolean needsProof();
    }

    /**
     * Creates an input that reads nothing before {@link #moveTo}.
     *
     * @param silenceNanos a time within which a heartbeat is expected
     */
    LogInput(
            SharedLog log,
            Agent agent,
            Clock clock,
            History history,
            Reader reader,
            Verifier verifier,
            long silenceNanos) {
        this.log = log;
        this.agent = agent;
        this.clock = clock;
        this.history = history;
        this.reader = reader;
        this.verifier = verifier;
        this.silenceNanos = silenceNanos;
        this.paused = true;
        this.inDoubt = true;
    }

    Outage outage() {
        return outage;
    }

    /** Returns true until the known records have been compared with the log. Thread-safe. */
    boolean isInDoubt() {
        return inDoubt;
    }

    /**
     * Returns the last record that was read, or null if there is none or the input is in doubt or paused. Thread-safe.
     */
    @Nullable
    Anchor anchor() {
        return anchor;
    }

    /** Compares the last known records with the log, after it has refused an append. */
    void doubt() {
        doubt(position - OVERLAP);
    }

    /** Returns true if the last read found that the log has lost records. Thread-safe. */
    boolean isTooShort() {
        return tooShort;
    }

    /** Compares the known records from a position with the log, before any new record is passed on. */
    void doubt(long from) {
        anchor = null;
        inDoubt = position > 0;
        long comparable = history.comparable(position);
        long first = Math.min(from, history.at(comparable) == 0 ? founded() : comparable);
        recheckAfter = inDoubt ? Math.clamp(Math.min(first - 1, seen), 0, recheckAfter) : NO_RECHECK;
    }

    private long founded() {
        return reader.progress().numbering().founded();
    }

    /** Suspends reading until {@link #moveTo} is called. */
    void pause() {
        anchor = null;
        paused = true;
    }

    /** Resumes reading after the given position. */
    void moveTo(long to) {
        position = to;
        seen = to;
        paused = false;
        ended = false;
        tooShort = false;
        moves++;
        doubt(to - OVERLAP);
        read();
    }

    /** Stops reading, because the log's content cannot be applied. */
    void end(ClusterException cause) {
        ended = true;
        outage.failedPermanently(cause, clock.nanoTime());
    }

    /**
     * Reads the record after a position for another purpose, as soon as no read is in flight. Replaces a waiting probe.
     */
    void probe(long after, Consumer<LogBatch> done, Consumer<ClusterException> failed) {
        probe = () -> request(after, 1, done.andThen(batch -> read()), failed.andThen(cause -> read()));
        read();
    }

    /**
     * Runs a task unless the log that contradicts the state is empty or is another log. No other read may be in flight.
     */
    void ifSameLog(Runnable task) {
        long founded = founded();
        Consumer<LogBatch> compare = batch -> {
            if ((tooShort || ended) && verifier.isOwnLog(batch)) {
                task.run();
            }
            readLater();
        };
        // The first read fails on an empty log, where the second would wait.
        request(
                founded,
                1,
                batch -> request(founded - 1, MAX_BYTES, compare, cause -> readLater()),
                cause -> readLater());
    }

    private void readLater() {
        agent.schedule(RETRY_NANOS, this::read);
    }

    /** Reads the records after a position without applying them. No other read may be in flight. */
    void scan(long after, Consumer<LogBatch> done) {
        request(after, MAX_BYTES, done.andThen(batch -> read()), cause -> read());
    }

    /** Returns a number that changes whenever reading resumes. */
    int pass() {
        return moves;
    }

    boolean isIdle() {
        return !reading;
    }

    /** Starts a read, unless one is in flight. */
    void read() {
        if (reading) {
            return;
        }
        Runnable waiting = probe;
        probe = null;
        if (waiting != null) {
            waiting.run();
        } else if (!ended && !paused) {
            int move = moves;
            request(
                    recheckAfter == NO_RECHECK ? seen : position,
                    MAX_BYTES,
                    batch -> ifCurrent(move, () -> took(batch)),
                    cause -> ifCurrent(move, () -> refused(cause)));
        }
    }

    private void ifCurrent(int move, Runnable task) {
        if (ended || paused || move != moves) {
            read();
        } else {
            task.run();
        }
    }

    private void request(long after, int maxBytes, Consumer<LogBatch> done, Consumer<ClusterException> failed) {
        reading = true;
        log.read(after, maxBytes, new Completion<>() {
            @Override
            public void done(LogBatch batch) {
                Tasks.deliver(agent, () -> {
                    reading = false;
                    done.accept(batch);
                });
            }

            @Override
            public void failed(ClusterException cause) {
                Tasks.deliver(agent, () -> {
                    reading = false;
                    failed.accept(cause);
                });
            }
        });
    }

    private void refused(ClusterException cause) {
        if (cause.reason() == Reason.STOPPED) {
            return;
        }
        doubt(position - OVERLAP);
        tooShort = cause.reason() == Reason.CORRUPT;
        outage.failed(
                tooShort ? new ClusterException(Reason.CORRUPT, cause.getMessage() + Mismatch.ADVICE) : cause,
                clock.nanoTime());
        if (tooShort) {
            verifier.endsBefore(position);
        }
        if (!reading) {
            readLater();
        }
        reader.waits();
    }

    /** A log may reconnect without an error. Only other members could then have refilled the lost positions. */
    private boolean wasSilent() {
        Membership members = reader.progress().membership();
        return clock.nanoTime() - lastReadAt > silenceNanos
                && members.voters().size() + members.learners().size() > 1;
    }

    /** Applies the records that an append has returned, if they are known to continue the current position. */
    void appended(Anchor after, LogBatch end) {
        long known = position + 1 - end.first();
        if (ended
                || anchor == null
                || known < 0
                || end.last() <= position
                || end.last() - seen > OVERLAP
                || wasSilent()) {
            return;
        }
        List<byte[]> records = end.records();
        if (known == 0 ? after.equals(anchor) : history.at(position) == History.sum(records.get((int) known - 1))) {
            take(new LogBatch(position + 1, records.subList((int) known, records.size())));
        }
    }

    private void took(LogBatch batch) {
        if (!inDoubt && wasSilent()) {
            doubt(position - OVERLAP);
        }
        lastReadAt = clock.nanoTime();
        if (recheckAfter != NO_RECHECK) {
            recheck();
            return;
        }
        int known = Math.clamp(position + 1 - batch.first(), 0, batch.records().size());
        if (!matches(batch, known)) {
            return;
        }
        if (verifier.needsProof() && history.at(position) == 0) {
            verifier.differs(new Mismatch(position));
            return;
        }
        tooShort = false;
        outage.over(lastReadAt);
        if (batch.first() > position + (needsLast() ? 0 : 1)) {
            reader.trimmed(batch.first() - 1);
            return;
        }
        seen = Math.max(seen, batch.last());
        if (known == batch.records().size()) {
            read();
        } else {
            take(new LogBatch(
                    batch.first() + known,
                    batch.records().subList(known, batch.records().size())));
        }
    }

    /** Compares the first records of a batch with the known ones, and reports a difference. */
    private boolean matches(LogBatch batch, int known) {
        for (int i = 0; i < known; i++) {
            long at = batch.first() + i;
            byte[] record = batch.records().get(i);
            if (history.contradicts(at, History.sum(record))) {
                verifier.differs(new Mismatch(at));
                return false;
            }
            if (at == founded() && history.at(position) == 0 && !verifier.isOwnLog(new LogBatch(at, List.of(record)))) {
                refused(new ClusterException(
                        Reason.CORRUPT, "this member's state does not match the shared log's founding record"));
                return false;
            }
        }
        return true;
    }

    /** An earlier release stored no checksums, and may have trimmed the last record that any member covers. */
    private boolean needsLast() {
        boolean required = reader.progress().entrySum() != 0 || verifier.needsProof();
        return required && inDoubt && seen < position && history.at(position) != 0;
    }

    private void recheck() {
        seen = recheckAfter;
        recheckAfter = NO_RECHECK;
        if (knowsStart || probe != null) {
            read();
        } else {
            probe(
                    0,
                    batch -> {
                        knowsStart = true;
                        reader.startsAt(batch.first());
                    },
                    cause -> doubt(position - OVERLAP));
        }
    }

    private void take(LogBatch batch) {
        inDoubt = false;
        history.add(batch);
        position = batch.last();
        anchor = Anchor.of(position, batch.records().getLast(), moves);
        reader.took(batch);
    }
}
