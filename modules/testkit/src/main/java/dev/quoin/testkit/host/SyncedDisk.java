package dev.quoin.testkit.host;

import dev.quoin.api.host.Disk;
import dev.quoin.api.host.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;

/** A live, read-only view of the files and bytes that a {@link SimDisk} has synced. Reading it injects no fault. */
final class SyncedDisk implements Disk {

    private final FileNames names;
    private final LongSupplier instant;

    /** @param instant the earliest time at which a crash can occur */
    SyncedDisk(FileNames names, LongSupplier instant) {
        this.names = names;
        this.instant = instant;
    }

    @Override
    public DiskFile openForRead(Path file) throws IOException {
        FileContent content = names.syncedFile(file.toAbsolutePath(), instant.getAsLong());
        if (content == null) {
            throw new NoSuchFileException(file.toString());
        }
        return new SyncedFile(content);
    }

    @Override
    public boolean exists(Path path) {
        return names.isSynced(path.toAbsolutePath(), instant.getAsLong());
    }

    @Override
    public List<Path> list(Path directory) {
        return names.listSynced(directory.toAbsolutePath(), instant.getAsLong());
    }

    @Override
    public DiskFile open(Path file) throws IOException {
        throw readOnly();
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        throw readOnly();
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        throw readOnly();
    }

    @Override
    public void delete(Path file) throws IOException {
        throw readOnly();
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        throw readOnly();
    }

    private static IOException readOnly() {
        return new IOException("the view of the synced files is read-only");
    }

    private final class SyncedFile implements DiskFile {

        private final FileContent content;

        SyncedFile(FileContent content) {
            this.content = content;
        }

        @Override
        public int read(ByteBuffer target, long position) {
            byte[] bytes = new byte[target.remaining()];
            int read = content.synced(instant.getAsLong()).get(position, bytes);
            target.put(bytes, 0, read);
            return read;
        }

        @Override
        public long size() {
            return content.synced(instant.getAsLong()).size();
        }

        @Override
        public void write(ByteBuffer source, long position) throws IOException {
            throw readOnly();
        }

        @Override
        public void setSize(long size) throws IOException {
            throw readOnly();
        }

        @Override
        public void sync() throws IOException {
            throw readOnly();
        }

        @Override
        public void close() {}
    }
}
