package dev.quoin.backend.mapdb;

import dev.quoin.backend.support.PendingWrites;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mapdb.BTreeMap;
import org.mapdb.Store;

/**
 * An incremental copy of all trees into a fresh MapDB volume, made while writes continue. Copying reclaims space: MapDB
 * keeps a node even after all its records are deleted, but the copy omits such empty nodes. The copy is written to free
 * pages of the same file, and takes effect only when it replaces the old trees. Used only by the syncing thread.
 */
final class TreeCopy {

    /**
     * The fixed cost of writing a record, measured in bytes. The per-record overhead takes about as long as writing
     * this many bytes of data.
     */
    private static final int RECORD_WORK = 256;

    private final WritableVolume volume;
    private final Trees from;
    private final Trees to;
    /** The tree being copied, and the last key copied from it. */
    private int tree;

    private byte @Nullable [] last;

    TreeCopy(PageSpace space, MapdbConfig config, Trees from) {
        this.from = from;
        this.volume = WritableVolume.fresh(space, config.dirtyPages());
        this.to = Trees.writable(volume, false, from.names(), config.tuning());
    }

    /** Returns the cost of writing a record, in bytes: the record's size plus a fixed overhead. */
    static long work(byte[] key, long valueBytes) {
        return RECORD_WORK + key.length + valueBytes;
    }

    /**
     * Copies records until their total {@link #work} reaches about the given amount. Returns true if the copy is
     * complete.
     */
    boolean step(long work) {
        long left = work;
        while (tree < from.all().size()) {
            BTreeMap<byte[], byte[]> source = from.all().get(tree);
            Iterator<Map.Entry<byte[], byte[]>> entries =
                    last == null ? source.entryIterator() : source.entryIterator(last, false, null, false);
            while (entries.hasNext()) {
                if (left <= 0) {
                    return false;
                }
                Map.Entry<byte[], byte[]> entry = entries.next();
                last = entry.getKey();
                byte[] value = entry.getValue();
                if (Values.isExternal(value)) {
                    byte[] content = Values.loadExternal(from.store(), value);
                    left -= content.length;
                    value = Values.store(to.store(), content);
                }
                left -= work(last, value.length);
                to.all().get(tree).put(last, value);
            }
            tree++;
            last = null;
        }
        return true;
    }

    /** Mirrors a write to the old trees in the copy. Does nothing if copying has not yet reached the key. */
    void write(int ordinal, byte[] key, byte[] value) {
        byte[] reached = last;
        if (ordinal < tree || ordinal == tree && reached != null && Arrays.compareUnsigned(key, reached) <= 0) {
            put(to.all().get(ordinal), to.store(), key, value);
        }
    }

    /** Puts or removes a record, frees the previous value, and returns whether there was one. */
    static boolean put(BTreeMap<byte[], byte[]> tree, Store store, byte[] key, byte[] value) {
        boolean remove = value == PendingWrites.REMOVED;
        byte[] previous = remove ? tree.remove(key) : tree.put(key, Values.store(store, value));
        Values.free(store, previous);
        return previous != null;
    }

    WritableVolume volume() {
        return volume;
    }

    Trees trees() {
        return to;
    }

    /** Frees the pages that the copy has written. */
    void abandon() {
        volume.rollback();
    }
}
