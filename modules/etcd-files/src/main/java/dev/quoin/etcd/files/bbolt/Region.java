package dev.quoin.etcd.files.bbolt;

/**
 * The pages reserved for a bucket, computed from upper bounds on the number and size of its rows. A small bucket is a
 * single leaf, and a large bucket is a tree. The leaves of detached rows come first. The tree's root is always at the
 * end of the region. The other nodes may need less space than was reserved, and the gap between them and the root
 * becomes free pages.
 *
 * @param start the first page
 * @param pages the number of pages
 * @param branchKeys the maximum number of entries in a branch; 0 if the bucket is a single leaf or empty
 * @param branchPages the number of pages per branch
 */
record Region(long start, long pages, int branchKeys, int branchPages) {
    /**
     * The size in bytes at which a leaf is considered full. Larger leaves waste less space when they are rounded up to
     * whole pages.
     */
    static final int LEAF_BYTES = 1 << 16;

    private static final int SMALLEST_BRANCH = 3;
    private static final int BODY = Format.PAGE_SIZE - Format.PAGE_HEADER;

    /** Computes the region for a bucket with the given size bounds. */
    static Region of(long start, BucketSource.Size size, BucketSource.Detached detached) {
        long elements = size.elementBytes();
        if (size.rows() + detached.rows() == 0) {
            return new Region(start, 0, 0, 0);
        }
        if (detached.rows() == 0 && (elements <= LEAF_BYTES || size.rows() == 1)) {
            return new Region(start, pagesFor(Format.PAGE_HEADER + elements), 0, 0);
        }
        int entry = Format.ELEMENT + size.longestKey();
        int keys = Math.max(SMALLEST_BRANCH, BODY / entry);
        int branchPages = (int) pagesFor(Format.PAGE_HEADER + (long) keys * entry);
        // The first leaf, the last one and those before detached rows need not be full.
        long leaves = elements / LEAF_BYTES + 2 + detached.splits();
        // Each leaf also needs a page header, and wastes less than one page when it is rounded up to whole pages.
        long leafPages = pagesFor(elements + leaves * Format.PAGE_HEADER) + leaves;
        long branches = branches(leaves + detached.rows(), keys - 1);
        return new Region(start, detached.pages() + leafPages + branches * branchPages, keys, branchPages);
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

    /**
     * Returns the maximum number of pages that can stay unused. The size bounds may be far too high, so in a tree every
     * page except the root can stay unused.
     */
    long mostFree() {
        return isTree() ? pages - branchPages : 0;
    }
}
