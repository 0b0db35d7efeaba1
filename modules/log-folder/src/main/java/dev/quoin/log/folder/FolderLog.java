package dev.quoin.log.folder;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Host;
import dev.quoin.api.log.LogBatch;
import dev.quoin.api.log.SharedLog;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import java.io.IOException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A client of a log that is stored in a directory. One thread appends. Another thread reads, and is woken by file
 * change notifications.
 */
final class FolderLog implements SharedLog {
    private static final int INBOX = 1024;
    /** Polling interval, because some file systems send no change notifications. */
    private static final long POLL_MILLIS = 250;

    private final Path directory;
    private final FolderFiles files;
    private final WatchService changes;
    private final Agent appending;
    private final Agent reading;
    private volatile boolean closed;

    FolderLog(Host host, Path directory) throws IOException {
        this.directory = directory;
        files = new FolderFiles(directory);
        changes = directory.getFileSystem().newWatchService();
        directory.register(changes, StandardWatchEventKinds.ENTRY_MODIFY);
        appending = host.startAgent("folder-log-append", INBOX, () -> {});
        reading = host.startAgent("folder-log-read", INBOX, () -> {});
    }

    /** An operation on the log files. */
    private interface Step<T> {
        T run() throws IOException;
    }

    /**
     * Runs an operation on the agent's thread.
     *
     * @param unknown the reason to report if the operation throws an I/O error; the caller uses it to tell whether the
     *     operation may have taken effect
     */
    private <T> void run(Agent agent, Completion<T> done, Reason unknown, Step<T> step) {
        boolean taken = agent.offer(() -> {
            T result;
            try {
                if (closed) {
                    throw stopped();
                }
                result = step.run();
            } catch (ClusterException e) {
                done.failed(e);
                return;
            } catch (IOException e) {
                done.failed(new ClusterException(unknown, directory + ": " + e.getMessage(), e));
                return;
            }
            done.done(result);
        });
        if (!taken) {
            done.failed(closed ? stopped() : new ClusterException(Reason.IO, directory + ": too many pending calls"));
        }
    }

    private ClusterException stopped() {
        return new ClusterException(Reason.STOPPED, "the log in " + directory + " is closed");
    }

    @Override
    public void append(long known, List<byte[]> records, Completion<Long> done) {
        run(appending, done, Reason.TIMEOUT, () -> files.append(known, records));
    }

    @Override
    public String identity() {
        return directory.toString();
    }

    @Override
    public void trim(long upTo, Completion<Long> done) {
        run(appending, done, Reason.TIMEOUT, () -> {
            files.trim(upTo);
            return upTo;
        });
    }

    @Override
    public void read(long after, int maxBytes, Completion<LogBatch> done) {
        run(reading, done, Reason.IO, () -> {
            @Nullable LogBatch batch = files.read(after, maxBytes);
            while (batch == null) {
                await();
                batch = files.read(after, maxBytes);
            }
            return batch;
        });
    }

    private void await() {
        try {
            WatchKey key = changes.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
            if (key != null) {
                key.pollEvents();
                key.reset();
            }
        } catch (InterruptedException | ClosedWatchServiceException e) {
            // This normally means that the log was closed, which is checked below.
        }
        if (closed) {
            throw stopped();
        }
    }

    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        try {
            changes.close();
            appending.close();
            reading.close();
            files.close();
        } catch (IOException e) {
            // Safe to ignore: acknowledged records are already durable.
        }
    }
}
