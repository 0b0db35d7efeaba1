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
    private static final int PIECE = 64 << 10;
    private static final String OWNER = "scratch";

    private final Disk disk;
    private final Path path;
    private final DiskFile file;
    private final @Nullable Seal seal;
    private final List<Long> places = new ArrayList<>();
    private final ByteBuffer filling = ByteBuffer.allocate(PIECE);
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
        places.add(0L);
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
                endPiece();
            }
        }
    }

    /** Finishes writing, after which the file can be read. */
    void end() throws IOException {
        if (filling.position() > 0) {
            endPiece();
        }
    }

    private void endPiece() throws IOException {
        filling.flip();
        ByteBuffer piece = filling;
        if (seal != null) {
            byte[] plain = new byte[filling.remaining()];
            filling.get(plain);
            piece = ByteBuffer.wrap(seal.seal(places.size() - 1L, plain));
        }
        int length = piece.remaining();
        file.write(piece, written);
        written += length;
        places.add(written);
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
            byte[] piece = piece(seal, at / PIECE);
            int from = (int) (at % PIECE);
            int length = Math.min(target.remaining(), piece.length - from);
            target.put(piece, from, length);
            at += length;
        }
        return before - target.remaining();
    }

    private byte[] piece(Seal key, long number) throws IOException {
        if (number != loadedNumber) {
            long from = places.get((int) number);
            ByteBuffer bytes = ByteBuffer.allocate((int) (places.get((int) number + 1) - from));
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
        // The file is never read after a crash.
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
