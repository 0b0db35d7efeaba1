package dev.quoin.backend.support.sealed;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.Table;
import dev.quoin.api.support.HeapSize;
import dev.quoin.backend.support.StorageErrors;
import dev.quoin.backend.support.sealed.Item.Outside;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Reads and decrypts pages, and keeps some in a direct-mapped cache. A page number is never reused while the store is
 * open, so the cache needs no invalidation. Thread-safe.
 */
final class Pages {
    /** Chunk size for values that are stored in overflow pages. */
    static final int CHUNK_BYTES = 1 << 20;

    private static final long MAX_CACHED_BYTES = 64L << 20;
    private static final int LARGEST_CACHED = 4 * Page.MAX_BYTES;

    private final StorageBackend inner;
    private final Table table;
    private final Path directory;
    private final AtomicReferenceArray<Page> cache;
    private final StoreKeys keys;
    private final AtomicLong cachedBytes = new AtomicLong();

    /** Creates a reader for the pages in the given table of the underlying backend. */
    Pages(StorageBackend inner, Table table, Path directory, StoreKeys keys) {
        this.inner = inner;
        this.table = table;
        this.directory = directory;
        this.keys = keys;
        long bytes = Math.min(MAX_CACHED_BYTES, HeapSize.usable() / 8);
        this.cache = new AtomicReferenceArray<>((int) Long.highestOneBit(bytes / Page.MAX_BYTES));
    }

    StoreKeys keys() {
        return keys;
    }

    static byte[] key(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    Page page(long number) {
        int slot = (int) (number & (cache.length() - 1));
        Page cached = cache.getAcquire(slot);
        if (cached != null && cached.number() == number) {
            return cached;
        }
        Page page = new Page(number, read(number));
        if (page.bytes() <= LARGEST_CACHED) {
            // Pages with long keys exceed a slot's share. If the cache is full, such a page only empties its slot.
            boolean fits = page.bytes() <= Page.MAX_BYTES
                    || cachedBytes.get() + page.bytes() <= (long) cache.length() * Page.MAX_BYTES;
            Page evicted = cache.getAndSet(slot, fits ? page : null);
            cachedBytes.addAndGet((fits ? page.bytes() : 0) - (evicted == null ? 0 : evicted.bytes()));
        }
        return page;
    }

    private byte[] read(long number) {
        byte[] sealed;
        try (ReadView view = inner.openView()) {
            sealed = view.getArray(table, key(number));
        }
        if (sealed == null) {
            throw StorageErrors.corrupt(directory, "encrypted page " + number + " is missing");
        }
        byte[] plain = keys.of(number).open(number, sealed);
        if (plain == null) {
            throw StorageErrors.corrupt(directory, "encrypted page " + number + " is damaged");
        }
        return plain;
    }

    /** Returns the value of a leaf item. */
    ByteBuffer value(Page page, int item) {
        return page.isOutside(item) ? ByteBuffer.wrap(join(page.outside(item))) : page.value(item);
    }

    byte[] join(Outside outside) {
        byte[] value = new byte[outside.length()];
        int done = 0;
        for (long number = outside.firstPage(); done < value.length; number++) {
            byte[] chunk = read(number);
            System.arraycopy(chunk, 0, value, done, chunk.length);
            done += chunk.length;
        }
        return value;
    }

    static int chunks(Outside outside) {
        return (outside.length() + CHUNK_BYTES - 1) / CHUNK_BYTES;
    }
}
