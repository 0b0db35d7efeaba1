package dev.quoin.backend.lmdb.page;

import dev.quoin.backend.support.AlternatingMark;
import dev.quoin.backend.support.AlternatingMark.Mark;
import dev.quoin.backend.support.StorageErrors;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * The PAGE-SUMS file, which holds a CRC-32C for each page of the data file. The file also holds a stamp, which
 * identifies the transaction for which the checksums are valid. A stamp consists of the transaction's ID and the
 * checksum of the transaction's meta page. A new stamp is written only after the checksums are durable. Successive
 * stamps alternate between two slots.
 *
 * <p>The file is mapped only for reading. On a hung disk, a write to a mapping would block in Java code, and the next
 * garbage collection would then stop all threads.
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
    private static final int SUMS_PER_WRITE = 1024;

    private final Path file;
    private final FileChannel channel;
    private final AlternatingMark stamps;
    private volatile MemorySegment map;
    private long txnId = -1;
    private int metaCrc;

    /** The checksums that wait for {@link #flush}. */
    private List<Sum> pending = new ArrayList<>();

    private record Sum(long page, int value) {}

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

    /** Sets a page's checksum at the next {@link #flush}. */
    void set(long page, int sum) {
        pending.add(new Sum(page, sum));
    }

    /** Writes the new checksums without a sync. Those of nearby pages share one write. */
    void flush() {
        List<Sum> sums = pending;
        pending = new ArrayList<>();
        sums.sort((a, b) -> Long.compare(a.page, b.page));
        ByteBuffer run = ByteBuffer.allocate(SUMS_PER_WRITE * Integer.BYTES).order(INT.order());
        for (int i = 0; i < sums.size(); ) {
            long first = sums.get(i).page;
            long at = ARRAY + first * Integer.BYTES;
            int length = (int) Math.min(run.capacity(), map.byteSize() - at);
            run.clear().put(map.asSlice(at, length).asByteBuffer());
            for (; i < sums.size() && sums.get(i).page < first + SUMS_PER_WRITE; i++) {
                int offset = (int) (sums.get(i).page - first) * Integer.BYTES;
                run.putInt(offset, sums.get(i).value).position(offset + Integer.BYTES);
            }
            try {
                for (run.flip(); run.hasRemaining(); ) {
                    at += channel.write(run, at);
                }
            } catch (IOException e) {
                throw StorageErrors.of(file, e);
            }
        }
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
     * Writes zeros to allocate disk blocks, so that a full disk cannot fail the checksums of a committed transaction.
     */
    private void fill(long from, long to) throws IOException {
        ByteBuffer zeros = ByteBuffer.allocateDirect(ZEROS);
        for (long at = from; at < to; ) {
            at += channel.write(zeros.clear().limit((int) Math.min(ZEROS, to - at)), at);
        }
    }

    /** Maps the file again. The old mapping is left to the garbage collector, because readers may still use it. */
    private void remap(long size) throws IOException {
        map = channel.map(MapMode.READ_ONLY, 0, size, Arena.ofAuto());
    }

    /** Syncs the checksums, and then durably records that they are valid for the given transaction. */
    public void stamp(long txnId, int metaCrc) {
        try {
            channel.force(true);
            stamps.write(new Mark(txnId, (long) metaCrc << Integer.SIZE));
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
