package dev.quoin.consensus.sharedlog.snapshot;

import dev.quoin.api.consensus.SnapshotSink;
import dev.quoin.api.host.Disk;
import dev.quoin.api.host.DiskFile;
import dev.quoin.api.host.Seal;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A temporary file that stores a snapshot as a sequence of length-prefixed parts. If encryption is enabled, the file's
 * key is kept only in this process's memory, because the file is never read after a restart. Not thread-safe.
 */
final class Parts {
    private final Disk disk;
    private final Path path;
    private final @Nullable Seal seal;
    private final DiskFile file;
    private long size;

    /** Creates the file, replacing any existing one. */
    Parts(Disk disk, Path path) throws IOException {
        this.disk = disk;
        this.path = path;
        this.seal = disk.sealing().isOn() ? disk.sealing().create("a snapshot on its way in") : null;
        disk.delete(path);
        this.file = disk.open(path);
    }

    void add(ByteBuffer bytes) throws IOException {
        byte[] part = new byte[bytes.remaining()];
        bytes.get(part);
        byte[] kept = seal == null ? part : seal.seal(size, part);
        ByteBuffer out = ByteBuffer.allocate(Integer.BYTES + kept.length);
        file.write(out.putInt(kept.length).put(kept).flip(), size);
        size += out.capacity();
    }

    /** Closes the file after the last part or an aborted transfer. */
    void end() throws IOException {
        file.close();
    }

    void copy(SnapshotSink sink) throws IOException {
        try (DiskFile open = disk.openForRead(path)) {
            for (long at = 0; at < size; ) {
                int length = read(open, at, Integer.BYTES).getInt();
                byte[] kept = read(open, at + Integer.BYTES, length).array();
                byte[] part = seal == null ? kept : seal.open(at, kept);
                if (part == null) {
                    throw new IOException(path + ": the encrypted part at offset " + at + " is damaged");
                }
                sink.write(ByteBuffer.wrap(part));
                at += Integer.BYTES + length;
            }
        }
    }

    private ByteBuffer read(DiskFile open, long at, int length) throws IOException {
        if (length < 0 || length > size - at) {
            throw new IOException(path + " is damaged at offset " + at);
        }
        ByteBuffer bytes = ByteBuffer.allocate(length);
        if (open.read(bytes, at) < length) {
            throw new IOException(path + " is truncated at offset " + at);
        }
        return bytes.flip();
    }
}
