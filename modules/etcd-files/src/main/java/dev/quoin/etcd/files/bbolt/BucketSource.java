package dev.quoin.etcd.files.bbolt;

/** A bucket to be written. */
public interface BucketSource {
    /** Returns the bucket's name, which must not be empty. */
    byte[] name();

    /** Returns upper bounds for the rows that {@link #open} yields. */
    Size size();

    /** Opens an iterator over the rows. This method is called only once. */
    Rows open();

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
