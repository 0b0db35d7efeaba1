package dev.quoin.consensus.raft.runtime.snapshot;

import static dev.quoin.consensus.raft.runtime.snapshot.SpoolWriter.FOOT_BYTES;
import static dev.quoin.consensus.raft.runtime.snapshot.SpoolWriter.HEAD_BYTES;
import static dev.quoin.consensus.raft.runtime.snapshot.SpoolWriter.MAGIC;
import static dev.quoin.consensus.raft.runtime.snapshot.SpoolWriter.PART_BYTES;
import static dev.quoin.consensus.raft.runtime.snapshot.SpoolWriter.SEALED_VERSION;
import static dev.quoin.consensus.raft.runtime.snapshot.SpoolWriter.VERSION;

import dev.quoin.api.consensus.SnapshotSink;
import dev.quoin.api.host.Disk;
import dev.quoin.api.host.DiskFile;
import dev.quoin.api.host.Seal;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Reads a {@link SpoolWriter} file sequentially. Not thread-safe. */
final class SpoolReader implements AutoCloseable {
    private static final int MAX_HEADER_BYTES = 1 << 20;

    /** The maximum size of one encrypted block of the file, including the encryption overhead. */
    private static final int MAX_SEALED_BYTES = Math.max(PART_BYTES, MAX_HEADER_BYTES) + 1024;

    private final Path path;
    private final DiskFile file;
    private final CRC32C crc = new CRC32C();
    private final long end;
    private final @Nullable Seal seal;
    private final byte[] message;
    private long position;
    private long parts;

    SpoolReader(Disk disk, Path path, String owner) throws IOException {
        this.path = path;
        this.file = disk.openForRead(path);
        try {
            this.end = file.size() - FOOT_BYTES;
            ByteBuffer head = read(HEAD_BYTES);
            long magic = head.getLong();
            int version = head.getInt();
            if (magic != MAGIC || version != VERSION && version != SEALED_VERSION) {
                throw new IOException(path + ": not a snapshot file, or an unsupported version");
            }
            byte[] first = read(length(head, MAX_HEADER_BYTES)).array();
            this.seal = version == SEALED_VERSION ? disk.sealing().open(path, first, owner) : null;
            this.message = seal == null ? first : part(seal);
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /** Returns the message that announced the snapshot. */
    byte[] message() {
        return message;
    }

    /**
     * Copies the state to a sink.
     *
     * @throws IOException if the file is corrupt. The corruption may be detected only after all data has been written
     *     to the sink
     */
    void copy(SnapshotSink sink) throws IOException {
        while (position < end) {
            sink.write(seal == null ? read((int) Math.min(PART_BYTES, end - position)) : ByteBuffer.wrap(part(seal)));
        }
        verify();
    }

    /** Checks the end of the file, after everything before it was read. */
    void verify() throws IOException {
        int expected = (int) crc.getValue();
        ByteBuffer foot = read(FOOT_BYTES);
        if (foot.getLong() != end || foot.getInt() != expected) {
            throw new IOException(path + ": the snapshot does not match its checksum");
        }
    }

    private byte[] part(Seal with) throws IOException {
        long at = position;
        byte[] plain = with.open(
                parts++, read(length(read(Integer.BYTES), MAX_SEALED_BYTES)).array());
        if (plain == null) {
            throw new IOException(path + ": encrypted part " + (parts - 1) + " at offset " + at + " is damaged");
        }
        return plain;
    }

    private int length(ByteBuffer field, int max) throws IOException {
        int length = field.getInt();
        if (length < 0 || length > max) {
            throw new IOException(path + ": damaged at offset " + (position - Integer.BYTES));
        }
        return length;
    }

    private ByteBuffer read(int length) throws IOException {
        ByteBuffer bytes = SpoolWriter.little(length);
        if (file.read(bytes, position) < length) {
            throw new IOException(path + ": the file ends too early");
        }
        crc.update(bytes.flip().duplicate());
        position += length;
        return bytes;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
