package dev.quoin.backup.upload;

import dev.quoin.api.host.Clock;
import dev.quoin.backup.Checkpoint;
import dev.quoin.backup.DamagedObjectException;
import dev.quoin.backup.Timeline;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Checks repeatedly that a writer's base and all later segments exist with unchanged sizes, and that the base has the
 * current key. A pass lists one directory per call, so that segments are uploaded in between. Used by the uploader's
 * thread.
 */
final class ChainCheck {
    /** Leaves 15 s for the pass itself, so that damage is reported within one minute. */
    private static final Duration MAX_PERIOD = Duration.ofSeconds(45);

    /** A short chain is checked more often, but with at most one directory for this many upload intervals. */
    private static final int INTERVALS_PER_DIRECTORY = 45;

    private final BackupOptions options;
    private final Clock clock;
    private final TimelineWriter writer;

    /** The base of the current or last pass. */
    private @Nullable Checkpoint checked;

    /** The segments that the current pass has yet to check. No pass is running if {@code next > last}. */
    private long next;

    private long last;
    private long beganAt;
    private int directories;
    private boolean passed;

    ChainCheck(BackupOptions options, TimelineWriter writer) {
        this.options = options;
        this.clock = options.host().clock();
        this.writer = writer;
    }

    /** Returns true if a pass has succeeded, and the writer has had a base ever since. */
    boolean hasPassed() {
        return passed && writer.base() != null;
    }

    /**
     * Continues the current pass, or begins one if it is due or the base has changed.
     *
     * @return true if a pass has just succeeded
     * @throws DamagedObjectException if the newest point cannot be restored from the base
     */
    boolean advance() throws IOException {
        Timeline timeline = writer.timeline();
        Checkpoint base = writer.base();
        if (base == null) {
            passed = false;
            checked = null;
            return false;
        }
        if (!base.equals(checked)) {
            options.objects().requireCurrentKey(timeline.baseName(base));
            timeline.forgetSizesBefore(base);
            begin(base);
        } else if (next > last) {
            long period = INTERVALS_PER_DIRECTORY * options.interval().toNanos() * directories;
            if (clock.nanoTime() - beganAt < Math.min(MAX_PERIOD.toNanos(), period)) {
                return false;
            }
            begin(base);
        }
        long end = Math.min(last, Timeline.lastInDirectory(next));
        timeline.requireUnchanged(next, end);
        directories++;
        next = end + 1;
        passed |= next > last;
        return next > last;
    }

    private void begin(Checkpoint base) throws IOException {
        writer.timeline().requireUnchanged(base);
        checked = base;
        next = base.segment();
        last = writer.lastNumber();
        beganAt = clock.nanoTime();
        directories = 0;
    }
}
