package dev.quoin.backend.lmdb.page;

import dev.quoin.backend.support.StorageErrors;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Validates the data file before LMDB maps it. LMDB trusts the file, and would crash the process if the file were
 * shorter than its meta page claims.
 *
 * @param newest the state that LMDB will open
 * @param before the previous state if the checksums still describe that state, or null if the checksums already
 *     describe {@code newest}
 */
public record DataFile(Meta newest, @Nullable Meta before) {
    public static final String NAME = "data.mdb";

    /**
     * Creates an empty data file. LMDB would give a new file the system's page size, but adopts the page size of an
     * existing file.
     */
    public static void create(Path directory, long mapSize) {
        Path file = directory.resolve(NAME);
        Set<StandardOpenOption> options = Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        FileAttribute<?> mode = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-r--r--"));
        try (FileChannel channel = FileChannel.open(file, options, mode)) {
            ByteBuffer pages = ByteBuffer.wrap(Meta.emptyFile(mapSize));
            while (pages.hasRemaining()) {
                channel.write(pages, pages.position());
            }
        } catch (IOException e) {
            throw StorageErrors.of(file, e);
        }
    }

    /** Checks that the newest state is either the state that the checksums describe or one transaction ahead of it. */
    public static DataFile check(Path directory, PageChecksums sums) {
        Path file = directory.resolve(NAME);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            Meta even = readMeta(channel, 0);
            Meta odd = readMeta(channel, 1);
            if (even == null || odd == null) {
                throw StorageErrors.corrupt(file, "a meta page is damaged");
            }
            boolean oddIsNewer = odd.txnId() > even.txnId();
            DataFile found = choose(file, sums, oddIsNewer ? odd : even, oddIsNewer ? even : odd);
            checkLength(file, channel.size(), found.newest);
            return found;
        } catch (IOException e) {
            throw StorageErrors.of(file, e);
        }
    }

    /**
     * Deletes a data file without checksums, which a crash during the first start leaves, possibly with a torn meta
     * page. Fails if a transaction has written to it.
     */
    public static void discardUnused(Path directory) {
        Path file = directory.resolve(NAME);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            Meta even = readMeta(channel, 0);
            Meta odd = readMeta(channel, 1);
            boolean unused = (even == null || even.txnId() == 0)
                    && (odd == null || odd.txnId() == 0)
                    && channel.size() <= Pages.MIN_GROWTH
                    && hasOnlyMetaPages(channel);
            if (!unused) {
                throw StorageErrors.corrupt(directory.resolve(PageChecksums.NAME), "missing or damaged");
            }
            Files.delete(file);
        } catch (IOException e) {
            throw StorageErrors.of(file, e);
        }
    }

    /** Returns true if only zeros follow the meta pages. A new file can be longer than those two pages. */
    private static boolean hasOnlyMetaPages(FileChannel channel) throws IOException {
        ByteBuffer page = ByteBuffer.allocate(Pages.SIZE);
        for (long at = 2L * Pages.SIZE; channel.read(page.clear(), at) > 0; at += page.limit()) {
            if (!page.flip().equals(ByteBuffer.allocate(page.limit()))) {
                return false;
            }
        }
        return true;
    }

    public static boolean isPresent(Path directory) {
        return Files.exists(directory.resolve(NAME));
    }

    private static @Nullable Meta readMeta(FileChannel channel, int page) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(Meta.LENGTH);
        while (buffer.hasRemaining() && channel.read(buffer, (long) page * Pages.SIZE + buffer.position()) > 0) {}
        return Meta.read(buffer.flip());
    }

    /**
     * Checks the meta pages against the stamp in the checksum file. The stamp identifies the transaction for which the
     * checksums are valid. If the process crashed between LMDB's commit and the update of the stamp, the newest meta
     * page is one transaction ahead of the stamp.
     */
    private static DataFile choose(Path file, PageChecksums sums, Meta newest, Meta older) {
        if (newest.pageSize() != Pages.SIZE) {
            throw StorageErrors.corrupt(file, "page size is " + newest.pageSize() + " bytes, expected " + Pages.SIZE);
        }
        if (newest.txnId() == sums.txnId() && newest.crc() == sums.metaCrc()) {
            return new DataFile(newest, null);
        }
        if (newest.txnId() == sums.txnId() + 1 && older.txnId() == sums.txnId() && older.crc() == sums.metaCrc()) {
            return new DataFile(newest, older);
        }
        throw StorageErrors.corrupt(
                file,
                "its meta pages are damaged: they end at transaction " + newest.txnId() + ", but " + sums.txnId()
                        + " was synced");
    }

    private static void checkLength(Path file, long length, Meta meta) {
        if (length / Pages.SIZE <= meta.lastPage()) {
            throw StorageErrors.corrupt(
                    file, "truncated: " + length + " bytes, but its last page is number " + meta.lastPage());
        }
    }
}
