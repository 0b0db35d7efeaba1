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
 * block of each run, so the memory also limits the number of runs: 16 MiB sort about 32 GiB. Entries span blocks, so
 * their size does not affect that limit. Used by one thread at a time.
 */
final class ExternalSort implements AutoCloseable {
    static final int MAX_ENTRY_BYTES = 32 << 10;

    private static final Logger LOG = LoggerFactory.getLogger(ExternalSort.class);

    /** An entry begins with its order and its length. */
    private static final int HEADER = Long.BYTES + Integer.BYTES;
    /** The memory that sorting a buffer takes for each entry. */
    private static final int INDEX_BYTES = 2 * Long.BYTES;

    private static final int TARGET_RUNS = 2048;
    /** A file of up to this fraction of {@code keepFree} hardly affects the free space, and saves many lookups. */
    private static final int NEGLIGIBLE_SHARE = 16;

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
    private boolean isFull;
    private boolean hasLost;

    private record Run(long from, long to) {}

    ExternalSort(Scratch scratch, long keepFree) {
        this.keepFree = keepFree;
        this.scratch = scratch;
        memory = scratch.takeMemory();
        blockBytes = Math.clamp(memory / TARGET_RUNS, 64, MAX_ENTRY_BYTES);
        isFull = memory == 0;
        if (isFull && scratch.hasMemory()) {
            warn("too little memory");
        }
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
            String problem = spill();
            isFull = problem != null || mergeBytes() >= memory;
            if (isFull) {
                warn(problem != null ? problem : "too little memory");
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

    private long mergeBytes() {
        return (long) runs.size() * blockBytes;
    }

    /** Writes the buffer as a run. If that fails, returns the reason, and the entries stay in the buffer. */
    private @Nullable String spill() {
        boolean isNegligible = diskBytes + buffer.position() <= keepFree / NEGLIGIBLE_SHARE;
        if (!scratch.takeDisk(buffer.position(), isNegligible ? 0 : keepFree)) {
            return "too little free disk space";
        }
        diskBytes += buffer.position();
        try {
            if (file == null) {
                file = scratch.createFile();
            }
            writeRun(file);
        } catch (IOException e) {
            return e.toString();
        }
        buffer.clear();
        buffered = 0;
        return null;
    }

    private void writeRun(BlockFile target) throws IOException {
        long from = target.end();
        ByteBuffer block = ByteBuffer.allocate(blockBytes);
        for (long entry : sortedOffsets()) {
            for (int at = (int) entry, end = at + sizeAt(at); at < end; ) {
                if (!block.hasRemaining()) {
                    target.append(block.array());
                    block.clear();
                }
                int length = Math.min(end - at, block.remaining());
                block.put(buffer.array(), at, length);
                at += length;
            }
        }
        target.append(Arrays.copyOf(block.array(), block.position()));
        target.flush();
        runs.add(new Run(from, target.end()));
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
        int needed = (int) Math.min(memory, mergeBytes() + buffer.capacity() + (long) buffered * Long.BYTES);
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

    /** Removes the next entry. The result stays valid. Returns null if the entry cannot be read. */
    @Nullable
    ByteBuffer take() {
        Source source = merge.remove();
        try {
            ByteBuffer entry = source.read(source.length);
            advance(source);
            return entry;
        } catch (IOException e) {
            lose(e);
            return null;
        }
    }

    private void advance(Source source) {
        try {
            if (source.next()) {
                ByteBuffer header = source.read(HEADER);
                source.order = header.getLong();
                source.length = header.getInt();
                merge.add(source);
            }
        } catch (IOException e) {
            lose(e);
        }
    }

    private void lose(IOException e) {
        if (!hasLost) {
            warn(e.toString());
        }
        hasLost = true;
    }

    private static void warn(String reason) {
        LOG.atWarn()
                .addKeyValue("reason", reason)
                .log("cannot sort all versions; looking up the rest makes this hash or snapshot slower");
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
            LOG.warn("closing a scratch file failed: {}", e.getMessage());
        }
    }

    /** A sorted sequence of entries, and the header of the first one that has not been taken. */
    private abstract static class Source {
        long order;
        int length;

        /** Moves to the next entry. Returns false at the end. */
        abstract boolean next();

        /** Returns the next bytes of the current entry, in a buffer that stays valid. */
        abstract ByteBuffer read(int bytes) throws IOException;

        static ByteBuffer cut(ByteBuffer from, int bytes) {
            ByteBuffer part = from.slice(from.position(), bytes);
            from.position(from.position() + bytes);
            return part;
        }
    }

    private final class BufferSource extends Source {
        private final long[] offsets = sortedOffsets();
        private int taken;

        @Override
        boolean next() {
            if (taken == offsets.length) {
                return false;
            }
            buffer.position((int) offsets[taken++]);
            return true;
        }

        @Override
        ByteBuffer read(int bytes) {
            return cut(buffer, bytes);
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
        boolean next() {
            return block.content().hasRemaining() || block.next() != end;
        }

        @Override
        ByteBuffer read(int bytes) throws IOException {
            if (block.content().remaining() >= bytes) {
                return cut(block.content(), bytes);
            }
            ByteBuffer joined = ByteBuffer.allocate(bytes).put(block.content());
            while (joined.hasRemaining()) {
                block = Objects.requireNonNull(file).read(block.next());
                joined.put(cut(
                        block.content(),
                        Math.min(joined.remaining(), block.content().remaining())));
            }
            return joined.flip();
        }
    }
}
