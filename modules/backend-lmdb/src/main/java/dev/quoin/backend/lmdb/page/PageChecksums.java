package dev.quoin.backend.lmdb.page;

import dev.quoin.backend.support.AlternatingMark;
import dev.quoin.backend.support.AlternatingMark.Mark;
import dev.quoin.backend.support.StorageErrors;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;

/**
 * The PAGE-SUMS file, which holds a CRC-32C for each page of the data file. The file also holds a stamp, which
 * identifies the transaction for which the checksums are valid. A stamp consists of the transaction's ID and the
 * checksum of the transaction's meta page. A new stamp is written only after the checksums are durable. Successive
 * stamps alternate between two slots.
 */
public final class PageChecksums implements AutoCloseable {
    public static final String NAME = "PAGE-SUMS";

    private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT.withOrder(ByteOrder.LITTLE_ENDIAN);
    private static final long MAGIC = 0x51756f696e4c4d44L; // "QuoinLMD"
    private static final int FIRST_FORMAT = 1;
    private static final int LONG_KEYS_FORMAT = 2;
    private static final int ARRAY = AlternatingMark.BYTES;
    private static final long STEP = 256 << 10;
    private static final int ZEROS = 64 << 10;

    private final Path file;
    private final FileChannel channel;
    private final AlternatingMark stamps;
    private volatile MemorySegment map;
    private long txnId = -1;
    private int metaCrc;

    private PageChecksums(Path file, FileChannel channel, MemorySegment map) {
        this.file = file;
        this.channel = channel;
        this.stamps = new AlternatingMark(file, channel, MAGIC, FIRST_FORMAT, LONG_KEYS_FORMAT);
        this.map = map;
    }

    /** Opens a store's checksum file, creating it if necessary. */
    public static PageChecksums open(Path directory) {
        Path file = directory.resolve(NAME);
        try {
            FileChannel channel = FileChannel.open(
                    file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
            PageChecksums sums = new PageChecksums(file, channel, MemorySegment.NULL);
            try {
                sums.start();
                return sums;
            } catch (IOException | RuntimeException e) {
                channel.close();
                throw e;
            }
        } catch (IOException e) {
            throw StorageErrors.of(file, e);
        }
    }

    private void start() throws IOException {
        Mark stamp = stamps.read();
        if (stamp != null) {
            txnId = stamp.number();
            metaCrc = (int) (stamp.value() >>> Integer.SIZE);
        }
        if (channel.size() > ARRAY) {
            remap(channel.size());
        }
    }

    /** Returns the ID of the transaction for which the checksums are valid, or -1 if there is none. */
    public long txnId() {
        return txnId;
    }

    /** Returns the checksum of the stamped transaction's meta page. */
    int metaCrc() {
        return metaCrc;
    }

    int get(long page) {
        long at = ARRAY + page * Integer.BYTES;
        MemorySegment now = map;
        return at + Integer.BYTES <= now.byteSize() ? now.get(INT, at) : 0;
    }

    void set(long page, int sum) {
        map.set(INT, ARRAY + page * Integer.BYTES, sum);
    }

    /**
     * Grows the file to hold the checksums of the given number of pages.
     *
     * @throws dev.quoin.api.storage.StorageException of kind FULL if the disk is full; the checksums are then unchanged
     */
    public void grow(long pages) {
        long needed = ARRAY + pages * Integer.BYTES;
        if (needed > map.byteSize()) {
            try {
                long size = (needed + STEP - 1) / STEP * STEP;
                fill(Math.max(ARRAY, map.byteSize()), size);
                remap(size);
            } catch (IOException e) {
                throw StorageErrors.of(file, e);
            }
        }
    }

    /**
     * Allocates disk blocks for the unused tail of the file. The tail starts after the checksums of the first
     * {@code pages} pages. Early Quoin versions mapped the tail without allocating blocks for it, so this method is
     * called once after the file is opened.
     */
    public void allocateTail(long pages) {
        try {
            fill(ARRAY + pages * Integer.BYTES, map.byteSize());
        } catch (IOException e) {
            throw StorageErrors.of(file, e);
        }
    }

    /**
     * Writes zeros to allocate disk blocks. Without this, the blocks would be allocated by the first write through the
     * mapping, and that write would cause a memory fault if the disk were full.
     */
    private void fill(long from, long to) throws IOException {
        ByteBuffer zeros = ByteBuffer.allocateDirect(ZEROS);
        for (long at = from; at < to; ) {
            at += channel.write(zeros.clear().limit((int) Math.min(ZEROS, to - at)), at);
        }
    }

    /** Maps the file again. The old mapping is left to the garbage collector, because readers may still use it. */
    private void remap(long size) throws IOException {
        map = channel.map(MapMode.READ_WRITE, 0, size, Arena.ofAuto());
    }

    /** Syncs the checksums, and then durably records that they are valid for the given transaction. */
    public void stamp(long txnId, int metaCrc) {
        try {
            if (map.byteSize() > 0) {
                map.force();
            }
            channel.force(true);
            stamps.write(new Mark(txnId, (long) metaCrc << Integer.SIZE));
        } catch (UncheckedIOException e) {
            throw StorageErrors.of(file, Objects.requireNonNull(e.getCause()));
        } catch (IOException e) {
            throw StorageErrors.of(file, e);
        }
        this.txnId = txnId;
        this.metaCrc = metaCrc;
    }

    /**
     * Durably marks the store so that versions that cannot read {@link Names#LONG} refuse it. A torn write of the stamp
     * has the same effect as a crash before that stamp was first written.
     */
    public void requireLongKeysFormat() {
        if (stamps.format() < LONG_KEYS_FORMAT) {
            try {
                stamps.upgrade(new Mark(txnId, (long) metaCrc << Integer.SIZE));
            } catch (IOException e) {
                throw StorageErrors.of(file, e);
            }
        }
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            throw StorageErrors.of(file, e);
        }
    }
}
