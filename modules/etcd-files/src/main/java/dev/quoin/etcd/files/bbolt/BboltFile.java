package dev.quoin.etcd.files.bbolt;

import dev.quoin.api.host.DiskFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;

/**
 * A bbolt file opened for reading. Every page is validated when it is read, so any read may throw a
 * {@link BboltException} that names a corrupt page. {@link #check} validates the whole file. The file is not locked,
 * and must not be written while it is open.
 */
public final class BboltFile implements Closeable {
    private final PageFile pages;

    private BboltFile(PageFile pages) {
        this.pages = pages;
    }

    /** Opens a file. */
    public static BboltFile open(Path path) throws IOException {
        return open(path, 0);
    }

    /**
     * Opens a file that has a trailer.
     *
     * @param trailer the number of trailing bytes to ignore
     */
    public static BboltFile open(Path path, int trailer) throws IOException {
        return open(path, ReadChannel.open(path), trailer);
    }

    /**
     * Opens a database that is read through the given {@code DiskFile}. That {@code DiskFile} may, for example, decrypt
     * the content.
     *
     * @param path the path to show in error messages
     * @param file the file to read; closing the returned object also closes this file
     */
    public static BboltFile open(Path path, DiskFile file, int trailer) throws IOException {
        return new BboltFile(PageFile.open(path, file, trailer));
    }

    /** Returns the root bucket. */
    public Bucket root() {
        return Bucket.root(pages);
    }

    /** Returns the size of all used and free pages, in bytes. */
    public long size() {
        return pages.meta().pages() * pages.meta().pageSize();
    }

    /**
     * Validates the whole file. Every page must be free or belong to exactly one tree.
     *
     * @throws BboltException if a page violates this rule; the message names the first such page
     */
    public void check() throws IOException {
        check((_, _) -> {});
    }

    /** Like {@link #check()}, and shows each row to a visitor. The rows of a bucket follow the bucket's own row. */
    public void check(RowVisitor visitor) throws IOException {
        new FileCheck(pages, visitor).run();
    }

    /** Receives the rows of a check. The pages after them have not been validated yet. */
    public interface RowVisitor {
        /**
         * Visits the current row of a cursor, and must not move the cursor.
         *
         * @param depth the number of buckets around the row, without the root bucket
         */
        void visit(int depth, BucketCursor row);
    }

    @Override
    public void close() throws IOException {
        pages.close();
    }
}
