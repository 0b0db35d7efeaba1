package dev.quoin.etcd.files.bbolt;

import dev.quoin.api.host.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Selects the current meta page. Transactions write the two meta pages alternately, so if one is torn, the other is
 * used. The offset of the second meta page depends on the page size, which is normally read from the first. If the
 * first meta page is invalid, this class therefore tries every possible page size to find the second.
 */
final class MetaChoice {
    private MetaChoice() {}

    static Meta of(Path path, DiskFile file, long length) throws IOException {
        Meta.Found first = at(path, file, length, 0);
        Meta chosen = first.meta();
        if (chosen != null) {
            Meta.Found second = at(path, file, length, chosen.pageSize());
            return newer(chosen, second.meta());
        }
        for (int size = Format.MIN_PAGE_SIZE; size <= Format.MAX_PAGE_SIZE; size <<= 1) {
            Meta second = at(path, file, length, size).meta();
            if (second != null && second.pageSize() == size) {
                return second;
            }
        }
        throw new BboltException(path, 0, first.problem() + "; and there is no valid second meta page");
    }

    private static Meta newer(Meta first, @Nullable Meta second) {
        if (second == null || second.pageSize() != first.pageSize()) {
            return first;
        }
        return Long.compareUnsigned(second.txid(), first.txid()) > 0 ? second : first;
    }

    private static Meta.Found at(Path path, DiskFile file, long length, long position) throws IOException {
        int size = Format.PAGE_HEADER + Format.META_SIZE;
        if (position + size > length) {
            return new Meta.Found(null, "the file ends at byte " + Math.max(0, length) + ", expected a meta page");
        }
        ByteBuffer page = PageFile.read(path, file, position, size);
        Meta.Found found = Meta.read(page.position(Format.PAGE_HEADER));
        return found.meta() != null && page.getShort(8) != Format.META
                ? new Meta.Found(
                        null, "flags are 0x" + Integer.toHexString(page.getShort(8)) + ", expected a meta page")
                : found;
    }
}
