package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.host.Clock;
import dev.quoin.api.host.Host;
import dev.quoin.api.host.Meters;
import dev.quoin.api.log.SharedLog;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Sends appends to the log, with exponential backoff after failures. */
final class LogWriter implements Appends.Sender {
    private static final long MIN_BACKOFF = 20_000_000;
    private static final long MAX_BACKOFF = 500_000_000;

    /** The failures by which a log states that it has stored nothing. After any other, the outcome is unknown. */
    private static final Set<Reason> REFUSALS = Set.of(Reason.IO, Reason.CORRUPT, Reason.UNSUPPORTED);

    private final Clock clock;
    private final SharedLog log;
    private final EngineOptions options;
    private final EngineThread engine;
    private final Tuning tuning;
    private final Outage outage = new Outage("append to");
    private final Meters.Histogram durations;

    private long pause;
    private long pausedUntil;

    LogWriter(Host host, SharedLog log, EngineOptions options, Tuning tuning, EngineThread engine) {
        this.clock = host.clock();
        this.log = log;
        this.options = options;
        this.engine = engine;
        this.tuning = tuning;
        durations = host.meters()
                .histogram(
                        "quoin_shared_log_append_duration_seconds",
                        "How long the shared log takes to acknowledge an append.",
                        Meters.exponential(0.001, 2, 14));
    }

    Outage outage() {
        return outage;
    }

    @Override
    public @Nullable Anchor anchor() {
        return engine.feeder.anchor();
    }

    @Override
    public void send(Append append, @Nullable Anchor anchor, List<byte[]> records) {
        if (anchor == null) {
            log.append(
                    engine.feeder.progress().position(), records, result(append, null, at -> acknowledged(append, at)));
        } else {
            log.appendAndRead(anchor.position(), anchor.prefix(), records, result(append, anchor, end -> {
                acknowledged(append, end.last());
                if (tuning.ownRecords()) {
                    engine.feeder.appended(anchor, end);
                }
            }));
        }
    }

    /** Returns a completion that continues on the engine thread. */
    private <T> Completion<T> result(Append append, @Nullable Anchor anchor, Consumer<T> stored) {
        return new Completion<>() {
            @Override
            public void done(T result) {
                engine.deliver(() -> stored.accept(result));
            }

            @Override
            public void failed(ClusterException cause) {
                engine.deliver(() -> notAcknowledged(append, anchor, cause));
            }
        };
    }

    private void acknowledged(Append append, long position) {
        long now = clock.nanoTime();
        durations.observeNanos(now - append.begun);
        outage.over(now);
        pause = 0;
        engine.acknowledged(append, position);
    }

    private void notAcknowledged(Append append, @Nullable Anchor anchor, ClusterException cause) {
        long now = clock.nanoTime();
        outage.failed(cause, now);
        pause = Math.clamp(2 * pause, MIN_BACKOFF, MAX_BACKOFF);
        pausedUntil = now + pause;
        boolean certain = REFUSALS.contains(cause.reason());
        engine.failed(append, certain);
        if (anchor != null && certain) {
            engine.feeder.refused(anchor);
        }
    }

    boolean isFailing() {
        return !outage.message().isEmpty();
    }

    boolean isPaused(long now) {
        return pause > 0 && now - pausedUntil < 0;
    }

    /**
     * Returns true if appends have failed or been pending for longer than the outage timeout.
     *
     * @param since the start time of the oldest unacknowledged append
     */
    boolean isSilent(long now, long since) {
        return outage.isLongerThan(options.outageNanos(), now) || now - since > options.outageNanos();
    }
}
