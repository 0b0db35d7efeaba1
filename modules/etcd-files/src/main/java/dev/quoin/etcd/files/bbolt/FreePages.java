package dev.quoin.etcd.files.bbolt;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the unused pages and encodes them as the free list. In each bucket's region, the unused pages lie just before
 * the root page.
 */
final class FreePages {
    private static final int CHUNK_PAGES = 16;

    private final long start;
    private final long pages;
    private final Deque<Run> runs = new ArrayDeque<>();
    private long encodedPages;

    private record Run(long first, long count) {}

    /**
     * Reserves space for the free list.
     *
     * @param start the first page of the list
     * @param maxPages the maximum number of free pages
     */
    FreePages(long start, long maxPages) {
        this.start = start;
        this.pages = Region.pagesFor(Format.PAGE_HEADER + Long.BYTES * (maxPages + 1));
    }

    long start() {
        return start;
    }

    void add(long first, long count) {
        runs.add(new Run(first, count));
    }

    /** Returns the first page after the list. */
    long end() {
        return start + pages;
    }

    /** Encodes the next pages of the free list, or returns null at its end. All free pages must be known. */
    @Nullable
    ByteBuffer next() {
        int chunkPages = (int) Math.min(CHUNK_PAGES, pages - encodedPages);
        if (chunkPages == 0) {
            return null;
        }
        ByteBuffer chunk = PageWriter.allocate(chunkPages);
        if (encodedPages == 0) {
            long count = runs.stream().mapToLong(Run::count).sum();
            PageWriter.header(chunk, start, Format.FREELIST, (int) Math.min(count, Format.MANY), pages);
            if (count >= Format.MANY) {
                chunk.putLong(count);
            }
        }
        while (chunk.hasRemaining() && !runs.isEmpty()) {
            Run run = runs.remove();
            if (run.count() > 0) {
                chunk.putLong(run.first());
                runs.addFirst(new Run(run.first() + 1, run.count() - 1));
            }
        }
        encodedPages += chunkPages;
        return chunk.clear();
    }
}
