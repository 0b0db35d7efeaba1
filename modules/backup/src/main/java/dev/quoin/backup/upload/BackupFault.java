package dev.quoin.backup.upload;

import java.time.Duration;

/**
 * A reason why the continuous backup does not protect the latest writes, or does not delete old ones.
 *
 * @param duration the time since the fault began
 * @param detail the last error, or an empty string
 */
public record BackupFault(Kind kind, Duration duration, String detail) {
    /** The kinds of faults. */
    public enum Kind {
        /** The test of the archive or the upload of commands fails. */
        LOG,
        /** The upload of a base or a hash fails. */
        BASE,
        /** The deletion of expired objects fails. */
        RETENTION,
        /** No upload has finished for much longer than the interval, although none has failed. */
        OVERDUE,
        /** The newest point cannot be restored until a new base exists. */
        DAMAGE
    }
}
