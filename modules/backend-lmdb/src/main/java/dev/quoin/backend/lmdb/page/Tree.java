package dev.quoin.backend.lmdb.page;

import java.util.function.LongConsumer;

/** Key lookups in an LMDB tree. A node is identified by its offset in the mapping. */
public final class Tree {
    /** Upper bound on the depth of a tree with 4 KiB pages. */
    static final int MAX_DEPTH = 40;

    private Tree() {}

    /** Returns the leaf node with the given key, or -1 if there is none. */
    public static long find(Pages pages, long root, byte[] key) {
        if (root == Meta.Db.NO_ROOT) {
            return -1;
        }
        long at = pages.at(root);
        while (pages.isBranch(at)) {
            at = pages.at(pages.child(pages.node(at, childIndex(pages, at, key))));
        }
        int index = leafIndex(pages, at, key);
        if (index == pages.nodes(at)) {
            return -1;
        }
        long node = pages.node(at, index);
        return pages.compare(key, node) == 0 ? node : -1;
    }

    /**
     * Returns the index of the last branch node whose key is at most {@code key}. The first node's key is treated as
     * the smallest possible key.
     */
    static int childIndex(Pages pages, long at, byte[] key) {
        int low = 1;
        int high = pages.nodes(at);
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (pages.compare(key, pages.node(at, middle)) < 0) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low - 1;
    }

    /**
     * Returns the index of the first leaf node whose key is at least {@code key}, or the node count if there is none.
     */
    static int leafIndex(Pages pages, long at, byte[] key) {
        int low = 0;
        int high = pages.nodes(at);
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (pages.compare(key, pages.node(at, middle)) <= 0) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    /**
     * Verifies the checksums of all pages that LMDB may read when it writes the key. These are the pages on the path
     * from the root to the key, and the siblings of those pages.
     */
    public static void checkPath(Pages pages, long root, byte[] key) {
        if (root == Meta.Db.NO_ROOT) {
            return;
        }
        long at = pages.at(root);
        while (pages.isBranch(at)) {
            int index = childIndex(pages, at, key);
            if (index > 0) {
                pages.at(pages.child(pages.node(at, index - 1)));
            }
            if (index + 1 < pages.nodes(at)) {
                pages.at(pages.child(pages.node(at, index + 1)));
            }
            at = pages.at(pages.child(pages.node(at, index)));
        }
        long found = find(pages, root, key);
        if (found >= 0 && pages.isBig(found)) {
            pages.value(found);
        }
    }

    /** Visits all leaf nodes in order. */
    public static void forEach(Pages pages, long root, LongConsumer visitor) {
        if (root != Meta.Db.NO_ROOT) {
            forEachBelow(pages, pages.at(root), visitor);
        }
    }

    private static void forEachBelow(Pages pages, long at, LongConsumer visitor) {
        for (int i = 0; i < pages.nodes(at); i++) {
            long node = pages.node(at, i);
            if (pages.isBranch(at)) {
                forEachBelow(pages, pages.at(pages.child(node)), visitor);
            } else {
                visitor.accept(node);
            }
        }
    }
}
