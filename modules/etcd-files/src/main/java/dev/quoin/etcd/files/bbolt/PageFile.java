package dev.quoin.etcd.files.bbolt;

import dev.quoin.api.host.DiskFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;

/**
 * Reads a bbolt file as a sequence of pages, using the layout in the newest valid meta page. It uses positional reads,
 * because the file may be larger than the heap, and a memory-mapped file would count as resident memory. Thread-safe.
 */
final class PageFile implements Closeable {
    private final Path path;
    private final DiskFile file;
    private final long length;
    private final Meta meta;

    private PageFile(Path path, DiskFile file, long length, Meta meta) {
        this.path = path;
        this.file = file;
        this.length = length;
        this.meta = meta;
    }

    /**
     * Opens a file.
     *
     * @param path the path to show in error messages
     * @param file the file to read; closing the returned object also closes this file
     * @param trailer the number of trailing bytes to ignore
     */
    static PageFile open(Path path, DiskFile file, int trailer) throws IOException {
        try {
            long length = file.size() - trailer;
            Meta meta = MetaChoice.of(path, file, length);
            PageFile opened = new PageFile(path, file, length, meta);
            opened.checkMeta();
            return opened;
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    private void checkMeta() throws BboltException {
        long there = length / meta.pageSize();
        if (meta.pages() < Format.META_PAGES + 1 || meta.pages() > there) {
            throw new BboltException(
                    path,
                    "the meta page declares " + Long.toUnsignedString(meta.pages()) + " pages of " + meta.pageSize()
                            + " bytes, expected " + (Format.META_PAGES + 1) + " to the file's " + there);
        }
        requireInside(meta.root(), "the meta page's root");
        if (meta.freelist() != Format.NO_FREELIST) {
            requireInside(meta.freelist(), "the meta page's free list");
        }
    }

    Path path() {
        return path;
    }

    Meta meta() {
        return meta;
    }

    /** Checks that a page ID is in range. */
    void requireInside(long id, String whose) throws BboltException {
        if (id < Format.META_PAGES || id >= meta.pages()) {
            throw new BboltException(
                    path,
                    whose + " is page " + Long.toUnsignedString(id) + ", expected " + Format.META_PAGES + " to "
                            + (meta.pages() - 1));
        }
    }

    /** Reads and validates a page. The caller must have checked the ID. */
    Page page(long id) throws IOException {
        return PageReader.read(this, id);
    }

    ByteBuffer read(long position, int size) throws IOException {
        return read(path, file, position, size);
    }

    static ByteBuffer read(Path path, DiskFile file, long position, int size) throws IOException {
        ByteBuffer target = ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
        int read = file.read(target, position);
        if (read < size) {
            throw new BboltException(path, "ends at byte " + (position + read) + ", expected more");
        }
        return target.flip();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
