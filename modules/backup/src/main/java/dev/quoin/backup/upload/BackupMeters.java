package dev.quoin.backup.upload;

import dev.quoin.api.host.Clock;
import dev.quoin.api.host.Meters;
import dev.quoin.backup.Checkpoint;
import dev.quoin.backup.Point;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The metrics of continuous backup. They describe what this member has uploaded itself. */
final class BackupMeters {
    private static final Logger LOG = LoggerFactory.getLogger(BackupMeters.class);
    private static final double MILLIS_PER_SECOND = 1000;

    private final Meters.Gauge restorableTime;
    private final Meters.Gauge restorableRevision;
    private final Meters.Gauge baseTime;
    private final Meters.Counter gaps;
    private final Meters.Counter damage;
    private final Clock clock;
    private volatile @Nullable Damage unrepaired;

    private record Damage(long sinceNanos, String problem) {}

    BackupMeters(BackupOptions options, Supplier<Optional<TimelineWriter>> writer) {
        clock = options.host().clock();
        Meters meters = options.host().meters();
        damage = meters.counter(
                "quoin_backup_damage_total",
                "The number of times that this member found that the newest point could not be restored.");
        restorableTime = meters.gauge(
                "quoin_backup_restorable_timestamp_seconds",
                "The time of the newest restorable point that this member uploaded, or 0.");
        restorableRevision = meters.gauge(
                "quoin_backup_restorable_revision",
                "The revision of the newest restorable point that this member uploaded, or 0.");
        baseTime = meters.gauge(
                "quoin_backup_base_timestamp_seconds", "The time of the newest base that this member knows, or 0.");
        gaps = meters.counter(
                "quoin_backup_gaps_total", "The number of times that this member could not continue a timeline.");
        meters.gauge(
                "quoin_backup_uploader",
                "1 if this member is writing to the archive, otherwise 0.",
                () -> writer.get().isPresent() ? 1 : 0);
        meters.gauge(
                "quoin_backup_pending_bytes",
                "The size of the commands that the uploader has not uploaded yet.",
                () -> writer.get().map(TimelineWriter::pendingBytes).orElse(0L).doubleValue());
        meters.counter("quoin_backup_uploaded_bytes_total", "The number of bytes sent to the archive.", () ->
                (double) options.objects().writtenBytes());
    }

    void timelineStarted(boolean afterGap) {
        gaps.add(afterGap ? 1 : 0);
    }

    /** Logs damage, and withdraws the restorable point until a new base has been checked. */
    void damaged(String problem) {
        damage.increment();
        withdraw();
        unrepaired = new Damage(clock.nanoTime(), problem);
        LOG.atWarn()
                .addKeyValue("error", problem)
                .log("the newest point of the backup cannot be restored; uploading a new base");
    }

    /** Returns the damage that no new base has repaired yet. Thread-safe. */
    Optional<BackupFault> fault() {
        return Optional.ofNullable(unrepaired)
                .map(found -> new BackupFault(
                        BackupFault.Kind.DAMAGE, Duration.ofNanos(clock.nanoTime() - found.sinceNanos), found.problem));
    }

    /** Stops reporting a restorable point. */
    void withdraw() {
        unrepaired = null;
        restorableRevision.set(0);
        restorableTime.set(0);
        baseTime.set(0);
    }

    /** Records an upload. Nothing in a timeline is restorable until the timeline has a base. */
    void uploaded(TimelineWriter writer) {
        Checkpoint base = writer.base();
        if (base != null) {
            unrepaired = null;
            Point end = writer.previous().end().orLater(base.point());
            restorableRevision.set((double) end.revision());
            // After a clock was ahead, the timeline's times are in the future. They would hide a later outage.
            restorableTime.set(Math.min(end.time(), clock.wallMillis()) / MILLIS_PER_SECOND);
            baseTime.set(base.point().time() / MILLIS_PER_SECOND);
        }
    }
}
