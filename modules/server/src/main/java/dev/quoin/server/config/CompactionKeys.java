package dev.quoin.server.config;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigType;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.core.maintenance.CompactionOptions;
import java.time.Duration;
import java.util.List;

/** The configuration keys for automatic compaction. */
final class CompactionKeys {
    private static final String MODE = "auto-compaction-mode";
    private static final String RETENTION = "auto-compaction-retention";
    private static final String PERIODIC = "periodic";
    private static final String REVISION = "revision";

    private static final String NUMBER = "\\+?\\d{1,18}";
    private static final long MAX_HOURS = 999_999;

    private CompactionKeys() {}

    static void addTo(ConfigSpec.Builder spec) {
        spec.key(
                        MODE,
                        ConfigType.TEXT,
                        PERIODIC,
                        "Unit of auto-compaction-retention: periodic for time, revision for revisions.")
                .key(
                        RETENTION,
                        ConfigType.TEXT,
                        "0",
                        "History that automatic compaction keeps: a duration, a number of hours, or a number of"
                                + " revisions; 0 turns automatic compaction off.");
    }

    static CompactionOptions read(ConfigValues values) {
        String mode = values.text(MODE);
        String retention = values.text(RETENTION);
        return switch (mode) {
            case PERIODIC -> CompactionOptions.periodic(period(retention));
            case REVISION -> CompactionOptions.byRevisions(revisions(retention));
            case "" -> throw new ConfigException("undefined auto-compaction-mode");
            default -> throw new ConfigException("unknown auto-compaction-mode \"" + mode + "\"");
        };
    }

    private static Duration period(String retention) {
        if (retention.matches(NUMBER)) {
            return Duration.ofHours(Math.min(Long.parseLong(retention), MAX_HOURS));
        }
        return duration(retention);
    }

    private static Duration duration(String retention) {
        Duration period = (Duration) ConfigType.DURATION.parse(RETENTION, retention, List.of());
        if (period.isNegative()) {
            throw unreadable(retention, "must not be negative");
        }
        return period;
    }

    /**
     * etcd takes a duration's nanoseconds as the number of revisions. A period would delete history that etcd keeps.
     */
    private static long revisions(String retention) {
        return retention.matches(NUMBER)
                ? Long.parseLong(retention)
                : duration(retention).toNanos();
    }

    /** Returns true if a duration is given where the mode needs a number, so that practically nothing is compacted. */
    static boolean hasDurationAsRevisions(ConfigValues values) {
        return values.text(MODE).equals(REVISION) && !values.text(RETENTION).matches(NUMBER);
    }

    private static ConfigException unreadable(String retention, String why) {
        return new ConfigException("invalid value \"" + retention + "\" for --" + RETENTION + ": " + why);
    }
}
