package dev.quoin.core.snapshot;

import dev.quoin.api.host.Disk;
import dev.quoin.api.host.DiskFile;
import dev.quoin.api.host.Seal;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A temporary file that one process writes sequentially and then reads at random offsets. If disk encryption is on,
 * each chunk is encrypted with a key that exists only in memory. Closing deletes the file. Used by one thread.
 */
final class ScratchFile implements DiskFile {
    private static final int CHUNK_BYTES = 64 << 10;
    private static final String OWNER = "scratch";

    private final Disk disk;
    private final Path path;
    private final DiskFile file;
    private final @Nullable Seal seal;
    private final List<Long> offsets = new ArrayList<>();
    private final ByteBuffer filling = ByteBuffer.allocate(CHUNK_BYTES);
    private long written;
    private long size;
    private long loadedNumber = -1;
    private byte[] loaded = new byte[0];
    private boolean closed;

    ScratchFile(Disk disk, Path path) throws IOException {
        this.disk = disk;
        this.path = path;
        disk.delete(path);
        this.file = disk.open(path);
        this.seal = disk.sealing().isOn() ? disk.sealing().create(OWNER) : null;
        offsets.add(0L);
    }

    Path path() {
        return path;
    }

    /** Writes the next bytes. */
    void append(ByteBuffer bytes) throws IOException {
        size += bytes.remaining();
        while (bytes.hasRemaining()) {
            int length = Math.min(bytes.remaining(), filling.remaining());
            filling.put(bytes.slice(bytes.position(), length));
            bytes.position(bytes.position() + length);
            if (!filling.hasRemaining()) {
                endChunk();
            }
        }
    }

    /** Finishes writing, after which the file can be read. */
    void end() throws IOException {
        if (filling.position() > 0) {
            endChunk();
        }
    }

    private void endChunk() throws IOException {
        filling.flip();
        ByteBuffer chunk = filling;
        if (seal != null) {
            byte[] plain = new byte[filling.remaining()];
            filling.get(plain);
            chunk = ByteBuffer.wrap(seal.seal(offsets.size() - 1L, plain));
        }
        int length = chunk.remaining();
        file.write(chunk, written);
        written += length;
        offsets.add(written);
        filling.clear();
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        if (seal == null) {
            return file.read(target, position);
        }
        int before = target.remaining();
        long at = position;
        while (target.hasRemaining() && at < size) {
            byte[] chunk = chunk(seal, at / CHUNK_BYTES);
            int from = (int) (at % CHUNK_BYTES);
            int length = Math.min(target.remaining(), chunk.length - from);
            target.put(chunk, from, length);
            at += length;
        }
        return before - target.remaining();
    }

    private byte[] chunk(Seal key, long number) throws IOException {
        if (number != loadedNumber) {
            long from = offsets.get((int) number);
            ByteBuffer bytes = ByteBuffer.allocate((int) (offsets.get((int) number + 1) - from));
            if (file.read(bytes, from) < bytes.capacity()) {
                throw new IOException(path + ": the file is truncated");
            }
            byte[] plain = key.open(number, bytes.array());
            if (plain == null) {
                throw new IOException(path + ": encrypted part " + number + " is damaged");
            }
            loaded = plain;
            loadedNumber = number;
        }
        return loaded;
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public void write(ByteBuffer source, long position) {
        throw new UnsupportedOperationException("the scratch file is append-only");
    }

    @Override
    public void setSize(long bytes) {
        throw new UnsupportedOperationException("the scratch file is append-only");
    }

    @Override
    public void sync() {
        // No sync is needed, because the file is never read after a crash.
    }

    @Override
    public void close() throws IOException {
        if (!closed) {
            closed = true;
            file.close();
            disk.delete(path);
        }
    }
}
