package dev.quoin.etcd.files.bbolt;

/**
 * The pages reserved for a bucket, computed from the bounds of its rows. A small bucket is a single leaf. A large
 * bucket is a tree whose root is at the end of the region, because the other nodes may need less space than reserved;
 * the gap becomes free pages.
 *
 * @param start the first page
 * @param pages the number of pages
 * @param branchKeys the maximum number of entries in a branch; 0 if the bucket is a single leaf or empty
 * @param branchPages the number of pages per branch
 */
record Region(long start, long pages, int branchKeys, int branchPages) {
    /** A leaf is complete once its elements reach this size. Larger leaves lose less space to rounding. */
    static final int LEAF_BYTES = 1 << 16;

    private static final int SMALLEST_BRANCH = 2;
    private static final int BODY = Format.PAGE_SIZE - Format.PAGE_HEADER;

    /** The region of a bucket with given bounds. */
    static Region of(long start, BucketSource.Size size) {
        long elements = size.elementBytes();
        if (size.rows() == 0) {
            return new Region(start, 0, 0, 0);
        }
        if (elements <= LEAF_BYTES) {
            return new Region(start, pagesFor(Format.PAGE_HEADER + elements), 0, 0);
        }
        int entry = Format.ELEMENT + size.longestKey();
        int keys = Math.max(SMALLEST_BRANCH, BODY / entry);
        int branchPages = (int) pagesFor(Format.PAGE_HEADER + (long) keys * entry);
        long leaves = elements / LEAF_BYTES + 1;
        // Rounding costs each leaf less than a page, and its header.
        long leafPages = pagesFor(elements + leaves * Format.PAGE_HEADER) + leaves;
        return new Region(start, leafPages + branches(leaves, keys) * branchPages, keys, branchPages);
    }

    /** Returns the maximum number of branches, including the root, for this many leaves. */
    private static long branches(long leaves, int keys) {
        long all = 0;
        long level = leaves;
        do {
            level = Math.ceilDiv(level, keys);
            all += level;
        } while (level > 1);
        return all;
    }

    /** Returns the number of pages needed for this many bytes. */
    static long pagesFor(long bytes) {
        return Math.ceilDiv(bytes, Format.PAGE_SIZE);
    }

    boolean isEmpty() {
        return pages == 0;
    }

    boolean isTree() {
        return branchKeys > 0;
    }

    /** The page of the bucket's root. */
    long root() {
        return isTree() ? end() - branchPages : start;
    }

    /** Returns the first page after the region. */
    long end() {
        return start + pages;
    }

    /** The largest number of pages that may stay free: all but the root, since the bounds may be far too high. */
    long mostFree() {
        return isTree() ? pages - branchPages : 0;
    }
}
