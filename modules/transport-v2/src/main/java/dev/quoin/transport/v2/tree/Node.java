package dev.quoin.transport.v2.tree;

import dev.quoin.protocol.mvcc.KeyValue;
import dev.quoin.transport.v2.answer.ShownNode;
import org.jspecify.annotations.Nullable;

/**
 * A file or directory as it is stored.
 *
 * @param lease the lease whose expiry deletes the node, or 0 for none
 */
record Node(String path, Entry entry, long modified, long lease) {
    static @Nullable Node of(Paths paths, KeyValue stored) {
        Entry entry = Entry.decode(stored.getValue());
        return entry == null
                ? null
                : new Node(paths.path(stored.getKey()), entry, stored.getModRevision(), stored.getLease());
    }

    long created() {
        return entry.created() == 0 ? modified : entry.created();
    }

    boolean isDir() {
        return entry.dir();
    }

    /** Returns the node as clients see it, without its children. */
    ShownNode shown() {
        return ShownNode.of(path, isDir() ? null : entry.value(), isDir(), entry.expires(), modified, created());
    }
}
