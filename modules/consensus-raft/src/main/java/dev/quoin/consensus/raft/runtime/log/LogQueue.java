package dev.quoin.consensus.raft.runtime.log;

import dev.quoin.api.host.Agent;
import dev.quoin.consensus.raft.algorithm.message.ConfState;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.HardState;
import dev.quoin.consensus.raft.algorithm.message.Message;
import dev.quoin.consensus.raft.algorithm.message.StorageAppend;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Queues requests for the log thread. A request that needs no disk write completes here without waking that thread. If
 * only the commit index has advanced, storing it is deferred until the next write. Owned by the raft thread.
 */
public final class LogQueue {
    /**
     * The number of unfinished requests at which the queue counts as full. It is several times the number of appends
     * that a leader can have in flight to one follower.
     */
    private static final int MAX_IN_FLIGHT = 4096;

    private final OverflowQueue toLog;
    private final LogWriter writer;
    private int inFlight;
    private long queuedBytes;
    private @Nullable Message lastQueuedResponse;
    private @Nullable HardState unwritten;

    public LogQueue(Agent write, LogWriter writer) {
        this.toLog = new OverflowQueue(write);
        this.writer = writer;
    }

    /**
     * Queues a log write. Returns the responses that can be delivered immediately; the log thread delivers the rest.
     */
    public List<Message> add(StorageAppend work) {
        if (!needsDisk(work) && (inFlight == 0 || isAlreadyQueued(work.responses()))) {
            unwritten = work.hardState() == null ? unwritten : work.hardState();
            return inFlight == 0 ? work.responses() : List.of();
        }
        HardState state = work.hardState() == null ? unwritten : work.hardState();
        unwritten = null;
        inFlight++;
        queuedBytes += Entry.payloadSize(work.entries());
        lastQueuedResponse =
                work.responses().isEmpty() ? null : work.responses().getLast();
        toLog.add(() -> writer.take(work, state));
        return List.of();
    }

    private static boolean needsDisk(StorageAppend work) {
        return work.mustSync() || !work.entries().isEmpty() || work.snapshot() != null;
    }

    /**
     * Returns true if the list is empty or only repeats the last queued response. Repeats occur because the algorithm
     * requests a durability report with every write, even if it has already requested the same report.
     */
    private boolean isAlreadyQueued(List<Message> responses) {
        return responses.isEmpty()
                || (responses.size() == 1 && responses.getFirst().equals(lastQueuedResponse));
    }

    /** Records that the log thread has completed this many requests. */
    public void written(int requests) {
        inFlight -= requests;
    }

    /** Returns true if the log thread has work that it has not reported as done. */
    public boolean isWriting() {
        return inFlight > 0;
    }

    /**
     * Returns true if too many requests are unfinished. A follower must then ignore appends. Each append adds a
     * response to the queue, so without this limit the queue would keep growing while the disk hangs.
     */
    public boolean isFull() {
        return inFlight >= MAX_IN_FLIGHT;
    }

    /** Returns the payload size of the entries that are not durable yet, and so stay in memory. */
    public long backlogBytes() {
        return queuedBytes - writer.durableBytes();
    }

    /** Returns a counter that rises while the log thread makes progress. */
    public long progress() {
        return writer.progress();
    }

    public void writeCommit() {
        HardState state = unwritten;
        unwritten = null;
        toLog.add(() -> writer.flushCommit(state));
    }

    public void compact(long upTo, ConfState members) {
        toLog.add(() -> writer.compact(upTo, members));
    }

    /** Sets whether new requests are held in this queue instead of being passed to the log thread. */
    public void hold(boolean on) {
        toLog.hold(on);
    }

    /** Retries work that did not fit into an inbox earlier. */
    public void resume() {
        toLog.resume();
    }
}
