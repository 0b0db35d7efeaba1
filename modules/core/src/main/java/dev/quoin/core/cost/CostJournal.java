package dev.quoin.core.cost;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.api.host.Host;
import dev.quoin.api.internal.CostSlot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the evidence that must survive a crash: the minutes of the cost table, and how the last process has ended.
 *
 * <p>Thread-safe. Only the agent {@code cost-file} touches the files, and no method waits for it. If the disk hangs,
 * its inbox fills, and further minutes are dropped.
 */
public final class CostJournal implements AutoCloseable {
    /** The name of the {@link ProcessFile} in the directory {@code member}. */
    public static final String PROCESS_FILE = "process";

    private static final Logger LOG = LoggerFactory.getLogger(CostJournal.class);
    private static final int INBOX = 8;

    private final Clock clock;
    private final Agent agent;
    private final CostFile costs;
    private final ProcessFile process;
    private final AtomicBoolean hasEnded = new AtomicBoolean();
    private volatile boolean isLoaded;
    private volatile boolean isCrashKnown;
    private volatile boolean wasCrashReported;
    private volatile boolean isClosed;
    private volatile @Nullable Crash crash;

    /** True after a failure has been logged. The agent owns it. */
    private boolean isFailing;

    private interface FileTask {
        void run() throws IOException;
    }

    /** Starts the agent, without touching the files. */
    public CostJournal(Host host, Path directory, long memberId) {
        clock = host.clock();
        costs = new CostFile(host.disk(), directory, memberId);
        process = new ProcessFile(host.disk(), directory.resolve(PROCESS_FILE));
        agent = host.startAgent("cost-file", INBOX, () -> {});
    }

    /** Marks this process as running, and passes the saved minutes to a consumer, which must not block. */
    void open(long startMillis, Consumer<List<CostSlot>> loaded) {
        agent.offer(() -> {
            List<CostSlot> minutes = new ArrayList<>();
            attempt(() -> minutes.addAll(costs.load()));
            attempt(() -> {
                crash = process.read(minutes.isEmpty() ? 0 : minutes.getLast().endMillis(), startMillis);
                isCrashKnown = true;
            });
            if (!isClosed) {
                attempt(() -> process.write(ProcessFile.State.RUNNING, startMillis));
            }
            isLoaded = true;
            loaded.accept(minutes);
        });
    }

    void save(CostSlot minute) {
        agent.offer(() -> {
            // After the close, the directory may be deleted, or belong to the next member in this process.
            if (!isClosed) {
                attempt(() -> costs.save(minute));
            }
        });
    }

    /** Records a clean stop, unless a fatal error has been recorded. */
    public void markStopped() {
        markEnd(ProcessFile.State.STOPPED);
    }

    /** Records that the process exits because of a fatal error. */
    public void markFailed() {
        markEnd(ProcessFile.State.FAILED);
    }

    private void markEnd(ProcessFile.State state) {
        long now = clock.wallMillis();
        if (!hasEnded.getAndSet(true)) {
            agent.offer(() -> {
                // A member whose start has failed must keep the record of its predecessor.
                Crash unreported = wasCrashReported || state != ProcessFile.State.STOPPED ? null : crash;
                if (isLoaded && !isClosed) {
                    attempt(unreported == null ? () -> process.write(state, now) : () -> process.write(unreported));
                }
            });
        }
    }

    /** Runs a task after the earlier writes, or at once if too many are waiting. It may never run if the disk hangs. */
    public void afterWrites(Runnable task) {
        if (!agent.offer(task)) {
            task.run();
        }
    }

    /** Returns true once {@link #reportCrash} has a result. */
    public boolean isCrashKnown() {
        return isCrashKnown;
    }

    /** Returns the crash that ended the previous process, if there was one. A clean stop then clears it. */
    public Optional<Crash> reportCrash() {
        wasCrashReported = true;
        return Optional.ofNullable(crash);
    }

    /** A failure must never end the member, whichever exception the disk or the cipher throws. */
    private void attempt(FileTask task) {
        try {
            task.run();
            isFailing = false;
        } catch (IOException | RuntimeException e) {
            if (!isFailing) {
                LOG.atWarn().addKeyValue("error", e.toString()).log("cannot keep the cost table on disk");
            }
            isFailing = true;
        }
    }

    /** Makes the agent end itself, because joining it would wait for the disk. */
    @Override
    public void close() {
        isClosed = true;
        agent.schedule(0, agent::close);
    }
}
