package com.example.single;

import dev.quoin.api.host.Disk;
import dev.quoin.api.peer.MemberIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/**
 * The durable log: one file of batches. Entry 1 holds the context of the change that adds the member. The last batch is
 * never discarded, because it holds the term. One thread at a time may use this class.
 */
final class Log implements AutoCloseable {
    private final Disk disk;
    private final Path path;
    private final MemberIdentity identity;
    private LogFile writer;
    private long firstIndex;
    private long lastIndex;
    private long term;

    /** Recovers a log, which must continue a state that has applied the given index (rule 3). */
    Log(Disk disk, Path path, MemberIdentity identity, long applied) throws IOException {
        this.disk = disk;
        this.path = path;
        this.identity = identity;
        forEach(this::include);
        if (lastIndex == 0 || applied < firstIndex - 1 || applied > lastIndex) {
            throw LogFile.corrupt(
                    path, "has entries " + firstIndex + " to " + lastIndex + ", but the state has applied " + applied);
        }
        // The copy has no torn record, and is encrypted as the disk now requires (rule 14).
        rewrite(0);
    }

    static void create(Disk disk, Path path, MemberIdentity identity, byte[] founder) throws IOException {
        try (LogFile file = LogFile.create(disk, temporary(path), identity)) {
            file.write(new Batch(1, 1, List.of(founder)).encode());
            install(disk, file, path);
        }
    }

    /** Appends commands, and returns after they are durable (rule 4). */
    Batch append(long term, List<byte[]> commands) throws IOException {
        Batch batch = new Batch(term, lastIndex + 1, commands);
        writer.write(batch.encode());
        writer.sync();
        include(batch);
        return batch;
    }

    void forEach(Consumer<Batch> action) throws IOException {
        try (LogFile reader = LogFile.open(disk, path, identity)) {
            for (byte[] record; (record = reader.read()) != null; ) {
                action.accept(Batch.decode(record));
            }
        }
    }

    /** Replaces the file with a copy that omits the batches up to an index. A crash leaves either of the two. */
    void rewrite(long upTo) throws IOException {
        close();
        writer = LogFile.create(disk, temporary(path), identity);
        long discarded = Math.min(upTo, lastIndex - 1);
        long expected = lastIndex;
        firstIndex = 0;
        lastIndex = 0;
        try (LogFile reader = LogFile.open(disk, path, identity)) {
            for (byte[] record; (record = reader.read()) != null; ) {
                Batch batch = Batch.decode(record);
                if (batch.lastIndex() > discarded) {
                    writer.write(record);
                    include(batch);
                }
            }
            if (lastIndex != expected) {
                throw LogFile.corrupt(path, "has lost entry " + expected);
            }
            install(disk, writer, path);
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private void include(Batch batch) {
        firstIndex = firstIndex == 0 ? batch.firstIndex() : firstIndex;
        lastIndex = batch.lastIndex();
        term = batch.term();
    }

    private static void install(Disk disk, LogFile file, Path path) throws IOException {
        file.sync();
        disk.rename(temporary(path), path);
        disk.syncDirectory(path.getParent());
    }

    private static Path temporary(Path path) {
        return path.resolveSibling(path.getFileName() + ".tmp");
    }

    long firstIndex() {
        return firstIndex;
    }

    long lastIndex() {
        return lastIndex;
    }

    long term() {
        return term;
    }

    long bytes() {
        return writer.position();
    }

    @Override
    public void close() throws IOException {
        if (writer != null) {
            writer.close();
        }
    }
}
