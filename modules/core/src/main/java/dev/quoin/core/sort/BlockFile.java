package dev.quoin.core.sort;

import dev.quoin.api.host.Disk;
import dev.quoin.api.host.DiskFile;
import dev.quoin.api.host.Seal;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A temporary file of blocks, which are encrypted if the disk is. The file is unlinked as soon as it is open, so a
 * crash frees its space. Used by one thread at a time.
 *
 * <p>A block is stored as its length, its bytes, and a CRC-32C of its position and its bytes.
 */
final class BlockFile implements Closeable {
    private static final int WRITE_BYTES = 128 << 10;

    private final DiskFile file;
    private final @Nullable Seal seal;
    private final CRC32C crc = new CRC32C();
    private final ByteBuffer unwritten = ByteBuffer.allocate(WRITE_BYTES);
    private long written;

    BlockFile(Disk disk, Path path) throws IOException {
        seal = disk.sealing().isOn() ? disk.sealing().create("scratch") : null;
        // Never write through a file or a link that already has this name.
        disk.delete(path);
        file = disk.open(path);
        try {
            disk.delete(path);
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    /** Returns the position of the next block. */
    long end() {
        return written + unwritten.position();
    }

    /** Appends a block of at most 64 KiB. It can be read after {@link #flush}. */
    void append(byte[] block) throws IOException {
        long position = end();
        byte[] stored = seal == null ? block : seal.seal(position, block);
        if (unwritten.remaining() < stored.length + 2 * Integer.BYTES) {
            flush();
        }
        unwritten.putInt(stored.length).put(stored).putInt(checksum(position, stored, stored.length));
    }

    void flush() throws IOException {
        long end = end();
        file.write(unwritten.flip(), written);
        unwritten.clear();
        written = end;
    }

    /** A block's content, and the position of the following block. */
    record Block(ByteBuffer content, long next) {}

    Block read(long position) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(Integer.BYTES);
        file.read(header, position);
        int length = Math.clamp(header.getInt(0), 0, WRITE_BYTES);
        ByteBuffer stored = ByteBuffer.allocate(length + Integer.BYTES);
        file.read(stored, position + Integer.BYTES);
        byte[] plain = seal == null ? stored.array() : seal.open(position, Arrays.copyOf(stored.array(), length));
        if (plain == null || length == 0 || stored.getInt(length) != checksum(position, stored.array(), length)) {
            throw new IOException("the scratch file is damaged at offset " + position);
        }
        return new Block(
                ByteBuffer.wrap(plain, 0, seal == null ? length : plain.length), position + length + 2 * Integer.BYTES);
    }

    private int checksum(long position, byte[] bytes, int length) {
        crc.reset();
        crc.update(bytes, 0, length);
        return (int) crc.getValue() ^ Long.hashCode(position);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
