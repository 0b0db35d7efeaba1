package dev.quoin.backup;

import java.time.Instant;

/**
 * A point in the history of a cluster.
 *
 * @param index the log index; the state includes all commands up to it
 * @param revision the store's revision
 * @param time milliseconds since 1970; never decreases within a timeline
 */
public record Point(long index, long revision, long time) {
    /** Returns this point with another time. */
    public Point at(long newTime) {
        return new Point(index, revision, newTime);
    }

    /** Returns the later of two points of one timeline. */
    public Point orLater(Point other) {
        return new Point(Math.max(index, other.index), Math.max(revision, other.revision), Math.max(time, other.time));
    }

    @Override
    public String toString() {
        return Instant.ofEpochMilli(time) + " (revision " + revision + ", index " + index + ")";
    }
}
