package dev.quoin.backup.restore;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Host;
import dev.quoin.backup.Checkpoint;
import dev.quoin.backup.DamagedObjectException;
import dev.quoin.backup.Segment;
import dev.quoin.backup.Timeline;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/** Reads consecutive segments and checks their links. Reads ahead, because a restore needs thousands of requests. */
final class SegmentChain implements AutoCloseable {
    private static final int READERS = 8;
    private static final int INBOX = 4;

    private final Timeline timeline;
    private final long last;
    private final List<Agent> readers = new ArrayList<>();
    private final Deque<FutureTask<Segment>> requested = new ArrayDeque<>();
    private long next;
    private long previousId;

    SegmentChain(Host host, Timeline timeline, Checkpoint from, long last) {
        this.timeline = timeline;
        this.last = last;
        this.next = from.segment();
        this.previousId = from.previousId();
        for (int i = 0; i < READERS; i++) {
            readers.add(host.startAgent("backup-reader", INBOX, () -> {}));
        }
    }

    /** Returns the number of the segment that {@link #next} returns. */
    long nextNumber() {
        return next;
    }

    /** Returns the next segment, or null after the last one. */
    @Nullable
    Segment next() throws IOException {
        if (next > last) {
            return null;
        }
        for (long number = next + requested.size(); number <= Math.min(last, next + READERS - 1); number++) {
            long wanted = number;
            requested.add(new FutureTask<>(() -> timeline.segment(wanted)));
            readers.get((int) (number % READERS)).offer(requested.getLast());
        }
        Segment segment = await(requested.remove());
        if (segment.previousId() != previousId) {
            throw new DamagedObjectException(timeline.segmentName(next), "does not continue the object before it");
        }
        previousId = segment.id();
        next++;
        return segment;
    }

    private static Segment await(FutureTask<Segment> read) throws IOException {
        // This has no effect if a reader has already started the task.
        read.run();
        try {
            return read.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    @Override
    public void close() {
        requested.forEach(read -> read.cancel(false));
        readers.forEach(Agent::close);
    }
}
