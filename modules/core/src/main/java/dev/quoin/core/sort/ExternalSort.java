package dev.quoin.core.sort;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sorts entries by a number. A full buffer is written as a sorted run, and one pass merges all runs. The merge holds a
 * block of each run, so the memory also limits the number of runs: 16 MiB sort about 30 GB. Used by one thread at a
 * time.
 */
final class ExternalSort implements AutoCloseable {
    static final int MAX_ENTRY_BYTES = 32 << 10;

    private static final Logger LOG = LoggerFactory.getLogger(ExternalSort.class);

    /** An entry begins with its order and its length. */
    private static final int HEADER = Long.BYTES + Integer.BYTES;
    /** The memory that sorting a buffer takes for each entry. */
    private static final int INDEX_BYTES = 2 * Long.BYTES;

    private static final int TARGET_RUNS = 2048;

    private final Scratch scratch;
    private final long keepFree;
    private final int blockBytes;
    private final List<Run> runs = new ArrayList<>();
    private final PriorityQueue<Source> merge = new PriorityQueue<>((a, b) -> Long.compare(a.order, b.order));
    private int memory;
    private ByteBuffer buffer = ByteBuffer.allocate(0);
    private int buffered;
    private @Nullable BlockFile file;
    private long diskBytes;
    /** The sum of the largest block of each run. */
    private long mergeBytes;

    private boolean isFull;
    private boolean hasLost;

    private record Run(long from, long to) {}

    ExternalSort(Scratch scratch, long keepFree) {
        this.keepFree = keepFree;
        this.scratch = scratch;
        memory = scratch.takeMemory();
        blockBytes = Math.clamp(memory / TARGET_RUNS, 64, MAX_ENTRY_BYTES);
        isFull = memory == 0;
    }

    /** Returns true if no further entry will be accepted. */
    boolean isFull() {
        return isFull;
    }

    /** Returns true if a read error has ended a merge early. */
    boolean hasLost() {
        return hasLost;
    }

    /** Adds an entry. Returns the buffer into which the caller must put its bytes, or null if it is refused. */
    @Nullable
    ByteBuffer add(long order, int length) {
        if (isFull || length > MAX_ENTRY_BYTES || HEADER + length + INDEX_BYTES > memory) {
            return null;
        }
        if (buffer.position() + HEADER + length + (buffered + 1L) * INDEX_BYTES > memory) {
            isFull = !spill() || mergeBytes >= memory;
            if (isFull) {
                return null;
            }
        }
        if (buffer.remaining() < HEADER + length) {
            long needed = (long) buffer.position() + HEADER + length;
            buffer = ByteBuffer.allocate((int) (8 * needed > memory ? memory : 2 * needed))
                    .put(buffer.flip());
        }
        buffered++;
        return buffer.putLong(order).putInt(length);
    }

    /** Writes the buffer as a run. If that fails, returns false, and the entries stay in the buffer. */
    private boolean spill() {
        if (!scratch.takeDisk(buffer.position(), keepFree)) {
            return false;
        }
        diskBytes += buffer.position();
        try {
            if (file == null) {
                file = scratch.createFile();
            }
            writeRun(file);
        } catch (IOException e) {
            warn(e);
            return false;
        }
        buffer.clear();
        buffered = 0;
        return true;
    }

    private void writeRun(BlockFile target) throws IOException {
        long from = target.end();
        ByteBuffer block = ByteBuffer.allocate(HEADER + MAX_ENTRY_BYTES);
        int largest = 0;
        for (long entry : sortedOffsets()) {
            int size = sizeAt((int) entry);
            if (block.position() > 0 && block.position() + size > blockBytes) {
                target.append(Arrays.copyOf(block.array(), block.position()));
                block.clear();
            }
            block.put(buffer.array(), (int) entry, size);
            largest = Math.max(largest, block.position());
        }
        target.append(Arrays.copyOf(block.array(), block.position()));
        target.flush();
        runs.add(new Run(from, target.end()));
        mergeBytes += largest;
    }

    private int sizeAt(int offset) {
        return HEADER + buffer.getInt(offset + Long.BYTES);
    }

    /**
     * Returns the buffered entries in order. Each number has the entry's rank in its high half, and its offset below.
     */
    private long[] sortedOffsets() {
        long[] orders = new long[buffered];
        for (int i = 0, at = 0; i < buffered; i++, at += sizeAt(at)) {
            orders[i] = buffer.getLong(at);
        }
        Arrays.sort(orders);
        long[] entries = new long[buffered];
        for (int i = 0, at = 0; i < buffered; i++, at += sizeAt(at)) {
            entries[i] = ((long) Arrays.binarySearch(orders, buffer.getLong(at)) << Integer.SIZE) | at;
        }
        Arrays.sort(entries);
        return entries;
    }

    /** Ends the input, returns the memory that the merge does not need, and moves to the first entry. */
    void rewind() {
        if (!isFull && !runs.isEmpty() && buffered > 0) {
            spill();
        }
        isFull = true;
        if (buffered == 0) {
            buffer = ByteBuffer.allocate(0);
        }
        int needed = (int) Math.min(memory, mergeBytes + buffer.capacity() + (long) buffered * Long.BYTES);
        scratch.release(memory - needed, 0);
        memory = needed;
        merge.clear();
        advance(new BufferSource());
        runs.forEach(run -> advance(new RunSource(run)));
    }

    /** Returns the order of the next entry, or {@link Long#MAX_VALUE} at the end. */
    long nextOrder() {
        return merge.isEmpty() ? Long.MAX_VALUE : merge.element().order;
    }

    /** Removes the next entry. The result stays valid. */
    ByteBuffer take() {
        Source source = merge.remove();
        ByteBuffer entry = source.entry;
        advance(source);
        return entry;
    }

    private void advance(Source source) {
        try {
            ByteBuffer at = source.next();
            if (at != null) {
                source.order = at.getLong();
                int length = at.getInt();
                source.entry = at.slice(at.position(), length);
                at.position(at.position() + length);
                merge.add(source);
            }
        } catch (IOException e) {
            if (!hasLost) {
                warn(e);
            }
            hasLost = true;
        }
    }

    private static void warn(IOException e) {
        LOG.atWarn()
                .addKeyValue("error", e.toString())
                .log("cannot use a scratch file; reading the store takes longer");
    }

    @Override
    public void close() {
        scratch.release(memory, diskBytes);
        memory = 0;
        diskBytes = 0;
        buffer = ByteBuffer.allocate(0);
        merge.clear();
        BlockFile open = file;
        file = null;
        try {
            if (open != null) {
                open.close();
            }
        } catch (IOException e) {
            warn(e);
        }
    }

    /** A sorted sequence of entries, and the first one that has not been taken. */
    private abstract static class Source {
        long order;
        ByteBuffer entry = ByteBuffer.allocate(0);

        /** Returns a buffer that is positioned on the next entry, or null at the end. */
        abstract @Nullable ByteBuffer next() throws IOException;
    }

    private final class BufferSource extends Source {
        private final long[] offsets = sortedOffsets();
        private int taken;

        @Override
        @Nullable
        ByteBuffer next() {
            return taken == offsets.length ? null : buffer.position((int) offsets[taken++]);
        }
    }

    private final class RunSource extends Source {
        private final long end;
        private BlockFile.Block block;

        RunSource(Run run) {
            end = run.to();
            block = new BlockFile.Block(ByteBuffer.allocate(0), run.from());
        }

        @Override
        @Nullable
        ByteBuffer next() throws IOException {
            if (!block.content().hasRemaining()) {
                if (block.next() == end) {
                    return null;
                }
                block = Objects.requireNonNull(file).read(block.next());
            }
            return block.content();
        }
    }
}
