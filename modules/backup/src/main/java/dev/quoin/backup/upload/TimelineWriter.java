package dev.quoin.backup.upload;

import dev.quoin.backup.Checkpoint;
import dev.quoin.backup.CommandCursor;
import dev.quoin.backup.DamagedObjectException;
import dev.quoin.backup.Point;
import dev.quoin.backup.Segment;
import dev.quoin.backup.Timeline;
import dev.quoin.backup.upload.CommandBuffer.CommandId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Appends segments to a timeline. After any failure it must be discarded. Used by the uploader's thread. */
final class TimelineWriter {
    /** The size at which a segment is uploaded without waiting for the interval. */
    static final int SEGMENT_BYTES = 2 << 20;

    private final Timeline timeline;
    private final CommandBuffer buffer;
    private final RandomGenerator random;
    private final long minLeaseTtl;
    private Segment previous;
    private long nextNumber;
    private volatile long position;
    private @Nullable Checkpoint base;

    /** Bases that start before this segment are not known to lead to the newest point. Never decreases. */
    private long firstTrusted;

    /**
     * Creates a writer.
     *
     * @param head the last segment; its number is -1 in a new timeline
     * @param position the position in the buffer of the first command to upload
     */
    TimelineWriter(Head head, long position, BackupSource source, RandomGenerator random) {
        this.timeline = head.timeline();
        this.previous = head.segment();
        this.nextNumber = head.number() + 1;
        this.position = position;
        this.buffer = source.buffer();
        this.minLeaseTtl = source.minLeaseTtl();
        this.random = random;
    }

    /** The last segment of a timeline, without its commands. */
    record Head(Timeline timeline, long number, Segment segment) {
        /**
         * Returns the head of a timeline whose times will be later than {@code time}.
         *
         * @param last the command by which the next leader recognizes the timeline until it has commands, or null
         */
        static Head ofNew(Timeline timeline, long time, String origin, @Nullable CommandId last) {
            Point start = new Point(last == null ? 0 : last.index(), 0, time);
            long digest = last == null ? 0 : last.digest();
            return new Head(
                    timeline, -1, new Segment(0, 0, start, start, digest, 0, origin, "", ByteBuffer.allocate(0)));
        }

        /** Reads the head of a timeline. Returns null if the last segment is missing or unusable. */
        static @Nullable Head read(Timeline timeline) throws IOException {
            try {
                long number = Math.max(timeline.recordedHead(), timeline.lastExisting());
                return number < 0
                        ? null
                        : new Head(timeline, number, timeline.segment(number).header());
            } catch (DamagedObjectException e) {
                return null;
            }
        }
    }

    /**
     * Uploads the next segment.
     *
     * @param completeUntil a time such that the buffer has all earlier commands of the cluster, or 0
     * @return false if another uploader wrote the segment, or if the buffer has lost commands
     */
    @SuppressWarnings("NonAtomicVolatileUpdate") // Only this thread writes the position.
    boolean append(long completeUntil) throws IOException {
        long available = buffer.end();
        ByteBuffer records = buffer.read(position, SEGMENT_BYTES);
        if (records == null) {
            return false;
        }
        // Times only advance, whatever the clocks do. Each segment starts after the previous one, so that a time
        // selects the same point before and after this upload.
        long time = previous.end().time() + 1;
        CommandCursor cursor = new CommandCursor(records);
        while (cursor.next()) {
            time = cursor.raiseTime(time);
        }
        boolean empty = cursor.end() == 0;
        if (position + cursor.end() >= available) {
            time = Math.max(time, completeUntil);
        }
        Segment segment = new Segment(
                random.nextLong(),
                previous.id(),
                previous.end(),
                (empty ? previous.end() : cursor.point()).at(time),
                empty ? previous.digest() : cursor.digest(),
                minLeaseTtl,
                previous.origin(),
                base == null ? "" : base.fileName(),
                records.limit(cursor.end()));
        if (!timeline.create(nextNumber, segment)) {
            return false;
        }
        previous = segment.header();
        nextNumber++;
        position += cursor.end();
        return true;
    }

    /** Looks up the newest base, unless it is too old to be trusted. */
    void findBase() throws IOException {
        List<Checkpoint> bases = timeline.bases();
        base = bases.isEmpty() || bases.getLast().segment() < firstTrusted ? null : bases.getLast();
        if (base != null) {
            firstTrusted = base.segment();
        }
    }

    /**
     * Ignores the bases that start before a segment. Until there is a later one, new segments name no base, which tells
     * the next leader that a base is still needed.
     */
    void trustFrom(long segment) {
        firstTrusted = Math.max(firstTrusted, segment);
        if (base != null && base.segment() < firstTrusted) {
            base = null;
        }
    }

    long firstTrusted() {
        return firstTrusted;
    }

    /** Returns the position of a state that includes all commands that were uploaded so far. */
    Checkpoint checkpoint(long index, long revision, long now) {
        return new Checkpoint(
                new Point(index, revision, Math.max(now, previous.end().time() + 1)), nextNumber, previous.id());
    }

    Timeline timeline() {
        return timeline;
    }

    Segment previous() {
        return previous;
    }

    long lastNumber() {
        return nextNumber - 1;
    }

    long position() {
        return position;
    }

    /** Returns the size of the commands that are not uploaded yet. Thread-safe. */
    long pendingBytes() {
        return buffer.end() - position;
    }

    @Nullable
    Checkpoint base() {
        return base;
    }
}
