package dev.quoin.core.maintenance;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.api.host.Host;
import dev.quoin.api.host.Meters;
import dev.quoin.core.store.Compaction;
import dev.quoin.core.store.IndexBuilder;
import dev.quoin.core.store.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that removes compacted versions, builds the version index and trims the record cache, in small steps
 * between the writes.
 */
public final class Compactor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Compactor.class);
    private static final int INBOX = 1024;
    private static final double NANOS_PER_MILLI = 1e6;

    /** The store counts as busy for this many nanoseconds after a commit. */
    private static final long BUSY = 100_000_000L;

    private static final long INDEX_RETRY_NANOS = 10_000_000_000L;

    /** A compaction of fewer rows leaves too few deleted records to slow down reads. */
    private static final long MIN_ROWS_FOR_SYNC = 1000;

    private final AtomicBoolean indexing = new AtomicBoolean();
    private final Clock clock;
    private final Meters.Histogram pauses;
    private final Meters.Histogram totals;
    private final Meters.Gauge last;
    private final Store store;
    private final int restFactor;
    private final Compaction compaction;
    private final IndexBuilder index;
    private final Agent agent;
    private final RecordCacheTrimmer cacheTrimmer;
    private final List<Waiting> waiting = new ArrayList<>();
    private long begun = -1;
    private long steppingSince = -1;
    private long rows;
    private boolean isResting;
    private volatile Consumer<Runnable> syncs = Runnable::run;
    private volatile long lastCommit;
    private volatile boolean closing;

    /**
     * Creates the compactor. While the store is busy, the compactor pauses after each step for the step's
     * {@linkplain Compaction#baseStepNanos base duration} multiplied by {@code restFactor}.
     */
    public Compactor(Host host, Store store, int restFactor) {
        this.clock = host.clock();
        this.lastCommit = clock.nanoTime() - BUSY;
        this.store = store;
        this.restFactor = restFactor;
        this.compaction = new Compaction(store, store.tuning().stepRows(), clock);
        this.index = new IndexBuilder(store);
        Meters meters = host.meters();
        pauses = meters.histogram(
                "etcd_debugging_mvcc_db_compaction_pause_duration_milliseconds",
                "Bucketed histogram of db compaction pause duration.",
                Meters.exponential(1, 2, 13));
        totals = meters.histogram(
                "etcd_debugging_mvcc_db_compaction_total_duration_milliseconds",
                "Bucketed histogram of db compaction total duration.",
                Meters.exponential(100, 2, 14));
        last = meters.gauge(
                "etcd_debugging_mvcc_db_compaction_last",
                "The unix time of the last db compaction. Resets to 0 on start.");
        meters.gauge(
                "quoin_store_history_generations",
                "The number of generations in which the store keeps its history.",
                store::generations);
        this.agent = host.startAgent("compactor", INBOX, () -> {});
        this.cacheTrimmer = new RecordCacheTrimmer(store, agent, meters);
    }

    /** Sets the function that syncs the store after a large compaction, and then runs its argument. */
    public void syncThrough(Consumer<Runnable> function) {
        syncs = function;
    }

    /** Resumes any compaction that an earlier run left unfinished. */
    public void start() {
        agent.offer(this::step);
        agent.offer(this::findSize);
    }

    private void findSize() {
        store.usage().findSize(() -> !closing);
        beginIndexing();
    }

    private void beginIndexing() {
        if (index.hasWork() && indexing.compareAndSet(false, true) && !agent.offer(this::indexStep)) {
            indexing.set(false);
        }
    }

    private void indexStep() {
        if (!index.hasWork()) {
            indexing.set(false);
            return;
        }
        long began = clock.nanoTime();
        boolean stepped = index.step();
        // The duration includes the wait for the writer, which can be long.
        agent.schedule(
                stepped ? Math.min(BUSY, pauseNanos(clock.nanoTime() - began)) : INDEX_RETRY_NANOS, this::indexStep);
    }

    /** Called after each commit, which may include a compaction. Thread-safe. */
    public void committed() {
        lastCommit = clock.nanoTime();
        cacheTrimmer.schedule();
        beginIndexing();
        if (compaction.isPending() && store.compacted() != begun) {
            begun = store.compacted();
            agent.offer(this::step);
        }
    }

    /** Called after a snapshot has replaced the store. Thread-safe. */
    public void storeReplaced() {
        agent.offer(() -> {
            step();
            notifyWaiters();
            findSize();
        });
    }

    /** Runs a task once the compaction at a revision has removed all its versions. Thread-safe. */
    public void whenRemoved(long revision, Runnable task) {
        boolean accepted = agent.offer(() -> {
            waiting.add(new Waiting(revision, task));
            notifyWaiters();
        });
        if (!accepted) {
            task.run();
        }
    }

    private void stepAfterRest() {
        isResting = false;
        step();
    }

    /** A compaction that arrives during a rest waits for its end, so that it cannot take the time of the writes. */
    private void step() {
        if (!isResting && compaction.isPending()) {
            if (steppingSince < 0) {
                steppingSince = clock.nanoTime();
            }
            boolean done = compaction.step();
            pauses.observe(compaction.stepNanos() / NANOS_PER_MILLI);
            rows += compaction.stepRows();
            if (done && rows >= MIN_ROWS_FOR_SYNC) {
                notifyWaitersAfterSync();
            } else {
                notifyWaiters();
            }
            if (done) {
                rows = 0;
                totals.observe((clock.nanoTime() - steppingSince) / NANOS_PER_MILLI);
                steppingSince = -1;
                long unixSeconds = clock.wallMillis() / 1000;
                last.set((double) unixSeconds);
                LOG.atInfo()
                        .addKeyValue("compact-revision", store.compactedDone())
                        .log("finished scheduled compaction");
            } else {
                isResting = true;
                agent.schedule(pauseNanos(compaction.baseStepNanos()), this::stepAfterRest);
            }
        }
    }

    private long pauseNanos(long stepNanos) {
        return clock.nanoTime() - lastCommit < BUSY ? restFactor * stepNanos : 0;
    }

    private void notifyWaiters() {
        takeFinished().forEach(Runnable::run);
    }

    /** A backend may keep deleted records in memory until it syncs, and each read must skip them there. */
    private void notifyWaitersAfterSync() {
        List<Runnable> finished = takeFinished();
        Runnable notify = () -> finished.forEach(Runnable::run);
        syncs.accept(() -> {
            if (!agent.offer(notify)) {
                notify.run();
            }
        });
    }

    private List<Runnable> takeFinished() {
        List<Runnable> finished = new ArrayList<>();
        waiting.removeIf(one -> store.compactedDone() >= one.revision && finished.add(one.task));
        return finished;
    }

    @Override
    public void close() {
        closing = true;
        agent.close();
        store.records().releaseAll();
    }

    private record Waiting(long revision, Runnable task) {}
}
