package com.example.files;

import dev.quoin.api.log.LogBatch;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.support.Fsync;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Stores each record in a file that is named after its position. The file {@code bounds} has the first and the last
 * position, and replacing it commits a change. Files beyond the last position were never visible, and are overwritten.
 */
final class Records implements Closeable {
    /** Excludes the other threads, because a file lock excludes only other processes. */
    private static final Object THREADS = new Object();

    private final Path directory;
    private final WatchService changes;

    private record Bounds(long first, long last) {}

    private interface Operation<T> {
        T run(Bounds bounds) throws IOException;
    }

    Records(Path path) throws IOException {
        directory = Files.createDirectories(path).toRealPath();
        // Even an existing directory needs this, because its creator may have crashed before it synced the name.
        Fsync.ancestors(directory);
        changes = directory.getFileSystem().newWatchService();
        directory.register(changes, StandardWatchEventKinds.ENTRY_CREATE);
    }

    long append(long known, List<byte[]> records) throws IOException {
        return locked(known, bounds -> {
            long last = bounds.last();
            for (byte[] record : records) {
                Fsync.file(Files.write(file(++last), record));
            }
            Fsync.directory(directory);
            commit(bounds.first(), last);
            return last;
        });
    }

    /** Returns the records after a position, or empty if the caller must wait. */
    Optional<LogBatch> read(long after, int maxBytes) throws IOException {
        return locked(after, bounds -> {
            if (after == bounds.last()) {
                return Optional.empty();
            }
            // A record that was read must not be lost, and its writer may have crashed before its last sync.
            Fsync.directory(directory);
            long first = Math.max(after + 1, bounds.first());
            List<byte[]> records = new ArrayList<>();
            long bytes = 0;
            for (long position = first; position <= bounds.last(); position++) {
                bytes += Files.size(file(position));
                if (bytes > maxBytes && !records.isEmpty()) {
                    break;
                }
                records.add(Files.readAllBytes(file(position)));
            }
            return Optional.of(new LogBatch(first, records));
        });
    }

    long trim(long upTo) throws IOException {
        return locked(0, bounds -> {
            long first = Math.max(bounds.first(), Math.min(upTo, bounds.last()) + 1);
            commit(first, bounds.last());
            try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "[0-9]*")) {
                for (Path file : files) {
                    if (Long.parseLong(file.getFileName().toString()) < first) {
                        Files.delete(file);
                    }
                }
            }
            return upTo;
        });
    }

    /** Waits for a change or for {@link #close}. The wait is limited, because some file systems send no events. */
    void awaitChange() throws InterruptedException {
        WatchKey key = changes.poll(250, TimeUnit.MILLISECONDS);
        if (key != null) {
            key.pollEvents();
            key.reset();
        }
    }

    /** Runs an operation exclusively, unless the log has lost a position that the caller knows. */
    private <T> T locked(long known, Operation<T> operation) throws IOException {
        synchronized (THREADS) {
            try (FileChannel lock =
                    FileChannel.open(directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                lock.lock();
                Bounds bounds = bounds();
                if (known > bounds.last()) {
                    throw new ClusterException(
                            Reason.CORRUPT, this + " has lost records: it ends at " + bounds.last() + ", not " + known);
                }
                return operation.run(bounds);
            }
        }
    }

    private Bounds bounds() throws IOException {
        Path file = directory.resolve("bounds");
        if (Files.notExists(file)) {
            return new Bounds(1, 0);
        }
        ByteBuffer content = ByteBuffer.wrap(Files.readAllBytes(file));
        return new Bounds(content.getLong(), content.getLong());
    }

    private void commit(long first, long last) throws IOException {
        ByteBuffer content = ByteBuffer.allocate(2 * Long.BYTES).putLong(first).putLong(last);
        Path next = Files.write(directory.resolve("bounds.next"), content.array());
        Fsync.file(next);
        Fsync.rename(next, directory.resolve("bounds"));
    }

    private Path file(long position) {
        return directory.resolve(Long.toString(position));
    }

    @Override
    public void close() throws IOException {
        changes.close();
    }

    @Override
    public String toString() {
        return "the log in " + directory;
    }
}
