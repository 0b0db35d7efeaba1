package dev.quoin.backup.upload;

import dev.quoin.api.host.Clock;
import dev.quoin.backup.Checkpoint;
import dev.quoin.backup.DamagedObjectException;
import dev.quoin.backup.Timeline;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides which timeline a leader continues, or starts a new one. Used by the uploader's thread. */
final class TimelineChooser {
    private static final Logger LOG = LoggerFactory.getLogger(TimelineChooser.class);
    private static final long MILLIS_PER_SECOND = 1000;
    private static final Duration CLOCK_WARNING = Duration.ofSeconds(5);

    private final BackupOptions options;
    private final BackupSource source;
    private final BackupMeters meters;
    private final Clock clock;

    /** The most recent writer, even if it was dropped, and the term in which it was created. */
    private @Nullable TimelineWriter lastWriter;

    private long lastTerm;

    /** The ID to use if the archive records none. It is kept, because a volume may be absent for a while. */
    private long historyId;

    /** A writer, its history, and whether the archive already had a timeline of this cluster ID. */
    record Choice(TimelineWriter writer, long historyId, boolean followsOtherTimeline) {}

    TimelineChooser(BackupOptions options, BackupSource source, BackupMeters meters) {
        this.options = options;
        this.source = source;
        this.meters = meters;
        this.clock = options.host().clock();
        this.historyId = options.host().secrets().nextLong();
    }

    /** Creates a writer. The member must have passed a read barrier since the survey. */
    Choice choose(ArchiveSurvey survey) throws IOException {
        ArchiveSurvey.Place place = survey.locate(source, historyId);
        historyId = place.historyId();
        TimelineWriter.Head head = place.head();
        long position = head == null ? -1 : source.buffer().find(head.segment()).position();
        // A copy has the original's last command too, and would mix its own writes into the original's timeline.
        boolean isCopy = head != null
                && position >= 0
                && head.timeline().hasOtherWriter(source.directoryId(), options.location());
        TimelineWriter next = head != null && position >= 0 && !isCopy
                ? new TimelineWriter(head, position, source, options.host().secrets())
                : newTimeline(survey, place, isCopy);
        long behind = next.previous().end().time() - clock.wallMillis();
        if (behind > CLOCK_WARNING.toMillis()) {
            LOG.atWarn()
                    .addKeyValue("milliseconds", behind)
                    .log("this member's clock is behind the backup; backup times stand still until it catches up."
                            + " If an earlier leader's clock was far ahead, give all members a new --backup-url");
        }
        long term = source.consensus().status().term();
        next.trustFrom(firstTrusted(next, term));
        if (head != null
                && lastWriter != null
                && lastWriter.timeline().name().equals(head.timeline().name())
                && head.number() < lastWriter.lastNumber()) {
            next.trustFrom(next.lastNumber() + 1);
            meters.damaged("the archive was rolled back: backup object "
                    + head.timeline().segmentName(head.number() + 1) + " is missing");
        }
        next.findBase();
        Optional<Checkpoint> named = Checkpoint.parse(next.previous().base());
        if (next.base() == null && named.isPresent() && named.get().segment() >= next.firstTrusted()) {
            meters.damaged("backup object " + next.timeline().baseName(named.get()) + " is missing");
        }
        lastWriter = next;
        lastTerm = term;
        return new Choice(next, historyId, survey.hasTimelines());
    }

    /** Returns the first segment at which a base must start to be of use to a new writer. */
    private long firstTrusted(TimelineWriter next, long term) throws IOException {
        if (next.lastNumber() < 0) {
            return 0;
        }
        Timeline timeline = next.timeline();
        if (lastWriter != null
                && term == lastTerm
                && lastWriter.timeline().name().equals(timeline.name())) {
            // Otherwise each failure would invalidate the base that is being uploaded.
            return lastWriter.firstTrusted();
        }
        long afterHead = next.lastNumber() + 1;
        try {
            options.objects().requireCurrentKey(timeline.segmentName(next.lastNumber()));
        } catch (DamagedObjectException e) {
            LOG.atInfo().addKeyValue("reason", String.valueOf(e.getMessage())).log("the backup needs a new base");
            return afterHead;
        }
        return Checkpoint.parse(next.previous().base()).map(Checkpoint::segment).orElse(afterHead);
    }

    private TimelineWriter newTimeline(ArchiveSurvey survey, ArchiveSurvey.Place place, boolean isCopy)
            throws IOException {
        long time = clock.wallMillis();
        Timeline previous = place.newest();
        TimelineWriter.Head head = place.head();
        requireNoDowngradeToPlaintext(previous);
        // A restored cluster has no timeline yet, and a leader without keys cannot adopt an unmarked one.
        requireNoDowngradeToPlaintext(survey.newestOfAll());
        String origin;
        if (head != null) {
            time = Math.max(time, head.segment().end().time());
            origin = source.buffer().find(head.segment()).lost()
                    ? "gap: " + source.buffer().lossReason()
                    : isCopy ? "gap: the data directory was copied or moved" : "different history";
        } else if (previous != null) {
            meters.damaged("the last segment of timeline " + previous.name() + " is missing, or needs another key");
            origin = "gap: the previous timeline cannot be read";
        } else if (survey.hasTimelines()) {
            origin = "different history";
        } else {
            origin = survey.archiveIsEmpty() ? "first backup" : "no usable timeline of this cluster";
        }
        RandomGenerator random = options.host().secrets();
        // The names order the timelines of a history, and have a resolution of 1 s.
        long started = previous == null ? time : Math.max(time, previous.started() + MILLIS_PER_SECOND);
        Timeline timeline = Timeline.next(options.objects(), started, source.clusterId(), random.nextInt());
        // Include the newest command, so that the next leader can recognize the timeline.
        long position = source.buffer().last();
        return new TimelineWriter(
                TimelineWriter.Head.ofNew(
                        timeline, time, origin, source.buffer().before(position)),
                position,
                source,
                random);
    }

    private void requireNoDowngradeToPlaintext(@Nullable Timeline previous) throws IOException {
        if (previous == null) {
            return;
        }
        long last = previous.lastExisting();
        if (last >= 0 && options.objects().isEncryptedWithoutKeys(previous.segmentName(last))) {
            throw new IOException("the backup is encrypted, but this member has no key: set --backup-key-file, or"
                    + " use another --backup-url for an unencrypted backup");
        }
    }
}
