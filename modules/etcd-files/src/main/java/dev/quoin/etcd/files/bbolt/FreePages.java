package dev.quoin.etcd.files.bbolt;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Tracks the unused pages and encodes them as the free list. In each bucket's region, the unused pages lie just before
 * the root page.
 */
final class FreePages {
    private final long start;
    private final long pages;
    private final List<Run> runs = new ArrayList<>();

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

    /** Encodes the free list. Call this after all free pages are known. */
    ByteBuffer page() {
        long count = runs.stream().mapToLong(Run::count).sum();
        boolean many = count >= Format.MANY;
        ByteBuffer page = PageWriter.header(start, Format.FREELIST, many ? Format.MANY : (int) count, pages);
        if (many) {
            page.putLong(count);
        }
        for (Run run : runs) {
            for (long id = run.first(); id < run.first() + run.count(); id++) {
                page.putLong(id);
            }
        }
        return page.clear();
    }
}
