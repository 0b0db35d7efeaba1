package dev.quoin.core.cost;

import com.google.protobuf.ByteString;
import dev.quoin.core.store.Keys;
import dev.quoin.protocol.cost.KeyDeletion;
import java.util.Arrays;

/** The sums over a group of deleted keys: those of one revision, or those below a directory. Not thread-safe. */
final class DeletedKeys {
    /** The start that all keys share, of at most {@link KeyPrefix#MAX_BYTES}. Never modified. */
    private byte[] shared = Keys.EMPTY;

    private long keys;
    private long revisions;
    private long firstRevision;
    private long youngKeys;
    private long leasedKeys;
    private long firstLease;
    private boolean hasOneLease = true;

    /** Adds a key. All keys that are added this way must have the same revision. */
    void add(byte[] key, long revision, boolean isYoung, long lease) {
        if (keys == 0) {
            revisions = 1;
            firstRevision = revision;
        }
        include(key, lease, 1);
        youngKeys += isYoung ? 1 : 0;
        leasedKeys += lease == 0 ? 0 : 1;
    }

    /** Adds the keys of later revisions. */
    void add(DeletedKeys later) {
        if (keys == 0) {
            firstRevision = later.firstRevision;
        }
        include(later.shared, later.firstLease, later.keys);
        revisions += later.revisions;
        youngKeys += later.youngKeys;
        leasedKeys += later.leasedKeys;
        hasOneLease &= later.hasOneLease;
    }

    private void include(byte[] key, long lease, long count) {
        if (keys == 0) {
            shared = key.length <= KeyPrefix.MAX_BYTES ? key : Arrays.copyOf(key, KeyPrefix.MAX_BYTES);
            firstLease = lease;
        } else if (!Keys.startsWith(key, shared)) {
            shared = Arrays.copyOf(shared, Arrays.mismatch(shared, key));
        }
        hasOneLease &= lease == firstLease;
        keys += count;
    }

    long keys() {
        return keys;
    }

    long firstRevision() {
        return firstRevision;
    }

    long firstLease() {
        return firstLease;
    }

    byte[] shared() {
        return shared;
    }

    /** Returns the fields that do not need the store. */
    KeyDeletion.Builder describe() {
        int length = shared.length;
        while (length > 1 && shared[length - 1] != '/') {
            length--;
        }
        // The root directory is no better than the shared start, which is at least as narrow.
        return KeyDeletion.newBuilder()
                .setPrefix(ByteString.copyFrom(shared, 0, length > 1 ? length : shared.length))
                .setKeys(keys)
                .setRevisions(revisions)
                .setFirstRevision(firstRevision)
                .setYoungKeys(youngKeys)
                .setLeasedKeys(leasedKeys)
                .setLease(hasOneLease ? firstLease : 0);
    }
}
