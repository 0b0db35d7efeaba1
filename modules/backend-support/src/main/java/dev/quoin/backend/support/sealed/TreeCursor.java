package dev.quoin.backend.support.sealed;

import dev.quoin.api.storage.Cursor;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A cursor over the tree of a table. Holds the path from the root to the current leaf. */
final class TreeCursor implements Cursor {
    private final Pages pages;
    private final Root root;
    private final byte @Nullable [] from;
    private final byte @Nullable [] to;
    private final Page[] path;
    private final int[] at;
    private boolean on;

    TreeCursor(Pages pages, Root root, byte @Nullable [] from, byte @Nullable [] to) {
        this.pages = pages;
        this.root = root;
        this.from = from;
        this.to = to;
        this.path = new Page[root.height()];
        this.at = new int[root.height()];
    }

    private int leaf() {
        return path.length - 1;
    }

    @Override
    public boolean first() {
        return seek(from == null ? new byte[0] : from);
    }

    @Override
    public boolean last() {
        if (to != null) {
            return seekBefore(to);
        }
        if (root.isEmpty()) {
            return off();
        }
        descend(0, root.page(), false);
        return on(true);
    }

    @Override
    public boolean seek(byte[] key) {
        if (root.isEmpty()) {
            return off();
        }
        seekInLeaf(from != null && Arrays.compareUnsigned(key, from) < 0 ? from : key);
        return on(at[leaf()] < path[leaf()].count() || forward());
    }

    @Override
    public boolean seekBefore(byte[] key) {
        if (root.isEmpty()) {
            return off();
        }
        seekInLeaf(to != null && Arrays.compareUnsigned(key, to) > 0 ? to : key);
        return on(backward());
    }

    @Override
    public boolean next() {
        require();
        return on(forward());
    }

    @Override
    public boolean previous() {
        require();
        return on(backward());
    }

    /**
     * Moves to the leaf that covers the key, and then to the leaf's first item at or after the key. If there is no such
     * item, the position is past the end of the leaf.
     */
    private void seekInLeaf(byte[] key) {
        long number = root.page();
        for (int level = 0; level < path.length; level++) {
            Page page = pages.page(number);
            path[level] = page;
            if (level < leaf()) {
                at[level] = page.toward(key);
                number = page.child(at[level]);
            } else {
                at[level] = page.ceiling(key);
            }
        }
    }

    private void descend(int fromLevel, long page, boolean toFirst) {
        long number = page;
        for (int level = fromLevel; level < path.length; level++) {
            path[level] = pages.page(number);
            at[level] = toFirst ? 0 : path[level].count() - 1;
            if (level < leaf()) {
                number = path[level].child(at[level]);
            }
        }
    }

    private boolean forward() {
        int level = leaf();
        while (level >= 0 && at[level] + 1 >= path[level].count()) {
            level--;
        }
        return level >= 0 && step(level, 1);
    }

    private boolean backward() {
        int level = leaf();
        while (level >= 0 && at[level] == 0) {
            level--;
        }
        return level >= 0 && step(level, -1);
    }

    private boolean step(int level, int by) {
        at[level] += by;
        if (level < leaf()) {
            descend(level + 1, path[level].child(at[level]), by > 0);
        }
        return true;
    }

    private boolean on(boolean found) {
        on = found
                && (from == null || path[leaf()].compare(at[leaf()], from) >= 0)
                && (to == null || path[leaf()].compare(at[leaf()], to) < 0);
        return on;
    }

    private boolean off() {
        on = false;
        return false;
    }

    private void require() {
        if (!on) {
            throw new IllegalStateException("cursor is not positioned");
        }
    }

    @Override
    public ByteBuffer key() {
        require();
        return path[leaf()].key(at[leaf()]);
    }

    @Override
    public ByteBuffer value() {
        require();
        return pages.value(path[leaf()], at[leaf()]);
    }

    /** Returns the page number of the current leaf. */
    long leafNumber() {
        require();
        return path[leaf()].number();
    }

    /** Returns the first overflow page of the current value, or {@link Long#MAX_VALUE} if the value is inline. */
    long outsideNumber() {
        Page page = path[leaf()];
        return page.isOutside(at[leaf()]) ? page.outside(at[leaf()]).firstPage() : Long.MAX_VALUE;
    }

    @Override
    public void close() {
        on = false;
    }
}
