package dev.quoin.backup.restore;

import dev.quoin.backup.Point;
import java.time.Instant;

/**
 * The point that an operator asks for.
 *
 * @param value the time in milliseconds, the revision or the index
 */
public record Target(Kind kind, long value) {
    /** The latest point. */
    public static final Target LATEST = new Target(Kind.LATEST, Long.MAX_VALUE);

    /** The ways to select a point. */
    public enum Kind {
        /** The end of the newest timeline. */
        LATEST,
        /** The state after all commands that were applied at or before a time. */
        TIME,
        /** The state directly after the command that created a revision. */
        REVISION,
        /** The state after all commands up to a log index. */
        INDEX
    }

    /** Returns a negative number if a point is before the target, and a positive number if it is after it. */
    int compare(Point point) {
        return Long.compare(
                switch (kind) {
                    case LATEST, INDEX -> point.index();
                    case TIME -> point.time();
                    case REVISION -> point.revision();
                },
                value);
    }

    @Override
    public String toString() {
        return switch (kind) {
            case LATEST -> "the latest point";
            case TIME -> Instant.ofEpochMilli(value).toString();
            case REVISION -> "revision " + value;
            case INDEX -> "index " + value;
        };
    }
}
