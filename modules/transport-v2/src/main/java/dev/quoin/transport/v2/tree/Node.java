package dev.quoin.transport.v2.tree;

import dev.quoin.protocol.mvcc.KeyValue;
import dev.quoin.transport.v2.answer.ShownNode;
import org.jspecify.annotations.Nullable;

/**
 * A file or directory as it is stored.
 *
 * @param revision the modification revision of the v3 key
 * @param lease the lease whose expiry deletes the node, or 0 for none
 */
record Node(String path, Entry entry, long revision, long lease) {
    static @Nullable Node of(Paths paths, KeyValue stored) {
        Entry entry = Entry.decode(stored.getValue());
        return entry == null
                ? null
                : new Node(paths.path(stored.getKey()), entry, stored.getModRevision(), stored.getLease());
    }

    long created() {
        return entry.created() == 0 ? revision : entry.created();
    }

    long modified() {
        return entry.modified() == 0 ? revision : entry.modified();
    }

    /** Returns an entry that stores this node again, without a change that v2 clients can see. */
    Entry rewritten(boolean ownsLease) {
        return new Entry(
                isDir(), entry.action(), created(), modified(), entry.expires(), ownsLease, true, entry.value());
    }

    boolean isDir() {
        return entry.dir();
    }

    /** Returns the node as clients see it, without its children. */
    ShownNode shown() {
        return ShownNode.of(path, isDir() ? null : entry.value(), isDir(), entry.expires(), modified(), created());
    }
}
