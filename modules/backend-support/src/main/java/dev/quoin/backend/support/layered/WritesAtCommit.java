package dev.quoin.backend.support.layered;

import dev.quoin.backend.support.Writes;
import dev.quoin.backend.support.layered.Memtable.Version;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/**
 * A memtable's writes as of one commit, for one cursor. Keys that were first written after that commit are skipped.
 *
 * <p>A cursor asks for the next write at every record of the base store, and each search may pass all the later writes.
 * The last result in each direction is therefore kept. It stays valid, because the writes of a commit never change.
 */
final class WritesAtCommit implements Writes {
    private final Memtable owner;
    private final NavigableMap<byte[], Version> map;
    private final long commit;

    /** No write lies between this key and {@link #above}. Null before the first search. */
    private byte @Nullable [] searchedUpFrom;

    private Map.@Nullable Entry<byte[], byte[]> above;

    /** No write lies between this key and {@link #below}. Null before the first search. */
    private byte @Nullable [] searchedDownFrom;

    private Map.@Nullable Entry<byte[], byte[]> below;

    WritesAtCommit(Memtable owner, NavigableMap<byte[], Version> map, long commit) {
        this.owner = owner;
        this.map = map;
        this.commit = commit;
    }

    @Override
    public void skipped(long deletions) {
        owner.skipped(deletions);
    }

    @Override
    public Map.@Nullable Entry<byte[], byte[]> first() {
        return forward(map.firstEntry());
    }

    @Override
    public Map.@Nullable Entry<byte[], byte[]> last() {
        return backward(map.lastEntry());
    }

    @Override
    public Map.@Nullable Entry<byte[], byte[]> ceiling(byte[] key) {
        Version version = Version.at(map.get(key), commit);
        return version == null ? higher(key) : Map.entry(key.clone(), version.value());
    }

    @Override
    public Map.@Nullable Entry<byte[], byte[]> higher(byte[] key) {
        if (searchedUpFrom == null
                || Arrays.compareUnsigned(key, searchedUpFrom) < 0
                || (above != null && Arrays.compareUnsigned(key, above.getKey()) >= 0)) {
            searchedUpFrom = key.clone();
            above = forward(map.higherEntry(key));
        }
        return above;
    }

    @Override
    public Map.@Nullable Entry<byte[], byte[]> lower(byte[] key) {
        if (searchedDownFrom == null
                || Arrays.compareUnsigned(key, searchedDownFrom) > 0
                || (below != null && Arrays.compareUnsigned(key, below.getKey()) <= 0)) {
            searchedDownFrom = key.clone();
            below = backward(map.lowerEntry(key));
        }
        return below;
    }

    private Map.@Nullable Entry<byte[], byte[]> forward(Map.@Nullable Entry<byte[], Version> from) {
        for (var entry = from; entry != null; entry = map.higherEntry(entry.getKey())) {
            Version version = Version.at(entry.getValue(), commit);
            if (version != null) {
                return Map.entry(entry.getKey(), version.value());
            }
        }
        return null;
    }

    private Map.@Nullable Entry<byte[], byte[]> backward(Map.@Nullable Entry<byte[], Version> from) {
        for (var entry = from; entry != null; entry = map.lowerEntry(entry.getKey())) {
            Version version = Version.at(entry.getValue(), commit);
            if (version != null) {
                return Map.entry(entry.getKey(), version.value());
            }
        }
        return null;
    }
}
