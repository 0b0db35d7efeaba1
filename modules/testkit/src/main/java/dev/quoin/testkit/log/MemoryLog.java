package dev.quoin.testkit.log;

import dev.quoin.api.log.LogBatch;
import dev.quoin.api.log.SharedLog;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory shared log for any number of clients. The log is lost when the process exits. Completions normally run
 * on the caller's thread. If a read has to wait for an append, the read's completion runs on the appending thread.
 */
public final class MemoryLog {
    /** The number of records up to which an append returns all that follow its anchor. */
    private static final int MAX_RETURNED = 48;

    private final List<byte[]> records = new ArrayList<>();
    private final Map<Client, Waiting> waiting = new LinkedHashMap<>();
    private long first = 1;

    /** Creates an empty log. */
    public MemoryLog() {}

    private record Waiting(long after, int maxBytes, Completion<LogBatch> done) {}

    /** Returns a client of this log. */
    public SharedLog client() {
        return new Client();
    }

    /** Returns the position of the last record, or 0. */
    public synchronized long end() {
        return first + records.size() - 1;
    }

    /** Returns the number of records in the log. */
    public synchronized int size() {
        return records.size();
    }

    /** Returns the record at a position that the log holds. */
    public synchronized byte[] record(long position) {
        return records.get(Math.toIntExact(position - first)).clone();
    }

    /** Drops all records after a position, as a misconfigured service might. */
    public synchronized void loseBehind(long position) {
        int kept = (int) Math.max(0, position - first + 1);
        if (kept < records.size()) {
            records.subList(kept, records.size()).clear();
        }
    }

    /** Returns an independent log with the same records, as a backup or a standby has them. */
    public synchronized MemoryLog copy() {
        MemoryLog copy = new MemoryLog();
        copy.first = first;
        copy.records.addAll(records);
        return copy;
    }

    private LogBatch append(long known, byte[] anchor, List<byte[]> added) {
        LogBatch end;
        Map<Client, Waiting> woken;
        synchronized (this) {
            requireWhole(known);
            if (anchor.length > 0 && !holds(known, anchor)) {
                throw new ClusterException(Reason.IO, "the in-memory log no longer holds the record at " + known);
            }
            records.addAll(added);
            long last = added.isEmpty() ? end() + 1 : end();
            long from = anchor.length > 0 && end() - known <= MAX_RETURNED ? known + 1 : last;
            end = new LogBatch(from, List.copyOf(records.subList((int) (from - first), records.size())));
            woken = new LinkedHashMap<>(waiting);
            waiting.clear();
        }
        woken.forEach((client, read) -> client.read(read.after, read.maxBytes, read.done));
        return end;
    }

    private boolean holds(long position, byte[] prefix) {
        return position >= first
                && Arrays.equals(Arrays.copyOf(records.get((int) (position - first)), prefix.length), prefix);
    }

    private void requireWhole(long known) {
        if (known > end()) {
            throw new ClusterException(
                    Reason.CORRUPT,
                    "the in-memory log ends at " + end() + ", and held " + known + " before: it has lost records");
        }
    }

    /** Returns the available records, or null if the read has to wait. */
    private synchronized @Nullable LogBatch readOrWait(
            Client client, long after, int maxBytes, Completion<LogBatch> done) {
        requireWhole(after);
        long begin = Math.max(after + 1, first);
        List<byte[]> found = new ArrayList<>();
        long size = 0;
        for (long at = begin; at <= end(); at++) {
            byte[] record = records.get((int) (at - first));
            size += record.length;
            if (size > maxBytes && !found.isEmpty()) {
                break;
            }
            found.add(record);
        }
        if (found.isEmpty() && begin == after + 1) {
            waiting.put(client, new Waiting(after, maxBytes, done));
            return null;
        }
        return new LogBatch(begin, found);
    }

    private synchronized long trim(long upTo) {
        long last = Math.min(upTo, end());
        if (last >= first) {
            records.subList(0, (int) (last - first + 1)).clear();
            first = last + 1;
        }
        return upTo;
    }

    private final class Client implements SharedLog {
        private volatile boolean closed;

        private ClusterException stopped() {
            return new ClusterException(Reason.STOPPED, "the in-memory log is closed");
        }

        @Override
        public void append(long known, List<byte[]> added, Completion<Long> done) {
            appendAnchored(known, new byte[0], added, done);
        }

        @Override
        public void appendAnchored(long known, byte[] anchor, List<byte[]> added, Completion<Long> done) {
            answer(done, () -> MemoryLog.this.append(known, anchor, added).last());
        }

        @Override
        public void appendAndRead(long known, byte[] anchor, List<byte[]> added, Completion<LogBatch> done) {
            answer(done, () -> MemoryLog.this.append(known, anchor, added));
        }

        @Override
        public void read(long after, int maxBytes, Completion<LogBatch> done) {
            answer(done, () -> readOrWait(this, after, maxBytes, done));
        }

        @Override
        public void trim(long upTo, Completion<Long> done) {
            answer(done, () -> MemoryLog.this.trim(upTo));
        }

        private <T> void answer(Completion<T> done, Step<T> step) {
            T result;
            try {
                if (closed) {
                    throw stopped();
                }
                result = step.run();
            } catch (ClusterException e) {
                done.failed(e);
                return;
            }
            if (result != null) {
                done.done(result);
            }
        }

        @Override
        public void close() {
            closed = true;
            Waiting read;
            synchronized (MemoryLog.this) {
                read = waiting.remove(this);
            }
            if (read != null) {
                read.done.failed(stopped());
            }
        }
    }

    /**
     * An operation on the log. It returns its result if the result is available immediately, and null if the operation
     * completes later.
     */
    private interface Step<T> {
        @Nullable
        T run();
    }
}
