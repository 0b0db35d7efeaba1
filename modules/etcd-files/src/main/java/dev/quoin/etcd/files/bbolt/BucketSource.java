package dev.quoin.etcd.files.bbolt;

/** A bucket to be written. */
public interface BucketSource {
    /** Returns the bucket's name, which must not be empty. */
    byte[] name();

    /** Returns upper bounds for the rows that {@link #open} yields. */
    Size size();

    /** Opens an iterator over all rows in ascending key order. This method is called only once. */
    Rows open();

    /** Returns the totals of the detached rows, which {@link #size} does not include. */
    default Detached detached() {
        return Detached.NONE;
    }

    /**
     * Opens an iterator over the detached rows. Each of them gets a leaf of its own, so they may come in any order.
     * Called once before {@link #open}, if there are such rows.
     */
    default Rows openDetached() {
        throw new UnsupportedOperationException("the bucket has no detached rows");
    }

    /** Releases resources after the bucket has been written or abandoned. May be called repeatedly. */
    default void close() {}

    /** Returns the number of pages of a detached row whose key and value have this size together. */
    static long leafPages(long rowBytes) {
        return Region.pagesFor(Format.PAGE_HEADER + Format.ELEMENT + rowBytes);
    }

    /**
     * The exact totals of a bucket's detached rows.
     *
     * @param pages the sum of their {@link #leafPages}
     * @param splits the number of detached rows that follow a row that is not detached, and so end its leaf early
     */
    record Detached(long rows, long pages, long splits) {
        /** The totals of a bucket without detached rows. */
        public static final Detached NONE = new Detached(0, 0, 0);
    }

    /**
     * Upper bounds on the number and size of a bucket's rows.
     *
     * @param rows the maximum number of rows
     * @param bytes the maximum total size of all keys and values, in bytes
     * @param longestKey the maximum size of one key, in bytes
     */
    record Size(long rows, long bytes, int longestKey) {
        /** The bounds for a bucket that has no rows. */
        public static final Size EMPTY = new Size(0, 0, 1);

        /** Returns the bytes needed in leaves: keys, values and one element header per row. */
        long elementBytes() {
            return bytes + rows * Format.ELEMENT;
        }
    }
}
