package dev.quoin.etcd.files.bbolt;

/** A bucket to be written. */
public interface BucketSource {
    /** Returns the bucket's name, which must not be empty. */
    byte[] name();

    /** Returns upper bounds for the rows that {@link #open} yields. */
    Size size();

    /** Opens the rows; called once. */
    Rows open();

    /**
     * Bounds of a bucket's rows.
     *
     * @param rows the largest number of rows
     * @param bytes the largest number of bytes in all keys and values together
     * @param longestKey the largest number of bytes in one key
     */
    record Size(long rows, long bytes, int longestKey) {
        /** No rows. */
        public static final Size EMPTY = new Size(0, 0, 1);

        /** Returns the bytes needed in leaves: keys, values and one element header per row. */
        long elementBytes() {
            return bytes + rows * Format.ELEMENT;
        }
    }
}
