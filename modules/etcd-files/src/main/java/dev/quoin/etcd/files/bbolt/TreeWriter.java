package dev.quoin.etcd.files.bbolt;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Writes one bucket's region sequentially as rows arrive, emitting each leaf and branch when it is full. It keeps only
 * one leaf and one branch per tree level in memory.
 *
 * <p>bbolt panics if it rebalances the only child of a branch, so every branch gets at least two children.
 */
final class TreeWriter {
    private static final int ZERO_PAGES = 16;
    private static final ByteBuffer ZEROS =
            ByteBuffer.allocate(ZERO_PAGES * Format.PAGE_SIZE).asReadOnlyBuffer();

    private final BucketSource source;
    private final Region region;
    private final FreePages free;
    private final PageWriter leaf = new PageWriter();
    private final List<PageWriter> levels = new ArrayList<>();
    private final Queue<ByteBuffer> ready = new ArrayDeque<>();
    private @Nullable Rows rows;
    private @Nullable Rows detached;
    private long detachedWritten;
    private long detachedLinked;
    private byte @Nullable [] lastKey;
    private boolean onRow;
    private long nextPage;
    private boolean ended;

    TreeWriter(BucketSource source, Region region, FreePages free) {
        this.source = source;
        this.region = region;
        this.free = free;
        this.nextPage = region.start();
    }

    /** Returns the next whole pages, which are valid until the next call, or null at the end of the region. */
    @Nullable
    ByteBuffer next() {
        ByteBuffer made = ready.poll();
        if (made != null || ended) {
            return made;
        }
        if (region.isEmpty()) {
            requireNoMore();
            return null;
        }
        if (detachedWritten < source.detached().rows()) {
            return detachedLeaf();
        }
        while (ready.isEmpty()) {
            fillLeaf();
        }
        return ready.poll();
    }

    private ByteBuffer detachedLeaf() {
        if (detached == null) {
            detached = source.openDetached();
        }
        if (!detached.next() || region.start() + detached.detachedAt() != nextPage) {
            throw otherDetachedRows();
        }
        ByteBuffer page = leaf.leafOf(nextPage, detached.key(), detached.value());
        nextPage += page.remaining() / Format.PAGE_SIZE;
        detachedWritten++;
        return page;
    }

    /** The first leaf of a tree ends after one row, so that the root has a second child. */
    private boolean isLeafFull() {
        return region.isTree() && (leaf.size() >= Region.LEAF_BYTES || (levels.isEmpty() && leaf.count() > 0));
    }

    private Rows rows() {
        Rows open = rows;
        if (open == null) {
            open = source.open();
            rows = open;
            onRow = open.next();
        }
        return open;
    }

    private void requireNoMore() {
        rows();
        if (onRow) {
            throw tooMuch();
        }
        ended = true;
        close();
    }

    private void fillLeaf() {
        Rows from = rows();
        while (onRow && from.detachedAt() < 0 && !isLeafFull()) {
            requireAscending(from.key());
            leaf.row(0, from.key(), from.value());
            onRow = from.next();
        }
        if (!region.isTree()) {
            ready.add(onlyLeaf());
            requireNoMore();
            return;
        }
        if (leaf.count() > 0) {
            long pages = Region.pagesFor(Format.PAGE_HEADER + leaf.size());
            lastKey = Bytes.copy(leaf.lastKey());
            write(leaf, 0, pages);
        }
        if (onRow && from.detachedAt() >= 0) {
            requireAscending(from.key());
            lastKey = Bytes.copy(from.key());
            parentWithSpace(0).child(from.key(), region.start() + from.detachedAt());
            detachedLinked++;
            onRow = from.next();
        }
        if (!onRow) {
            endTree();
        }
    }

    private void requireAscending(ByteBuffer key) {
        ByteBuffer before = leaf.count() > 0 ? leaf.lastKey() : lastKey == null ? null : ByteBuffer.wrap(lastKey);
        if (before != null && Bytes.compare(before, key) >= 0) {
            throw new IllegalStateException("keys of bucket " + name() + " do not ascend");
        }
    }

    private ByteBuffer onlyLeaf() {
        if (Format.PAGE_HEADER + leaf.size() > region.pages() * Format.PAGE_SIZE) {
            throw tooMuch();
        }
        return leaf.leaf(region.start(), region.pages());
    }

    /** Writes a leaf or branch and adds it to its parent. */
    private void write(PageWriter page, int level, long pages) {
        PageWriter above = parentWithSpace(level);
        if (nextPage + pages > region.root()) {
            throw tooMuch();
        }
        above.child(page.firstKey(), nextPage);
        ready.add(level == 0 ? page.leaf(nextPage, pages) : page.branch(nextPage, pages));
        nextPage += pages;
    }

    /** Returns the open branch above a level. A full one is written first, and leaves its last child to the next. */
    private PageWriter parentWithSpace(int level) {
        PageWriter above = branch(level);
        if (above.count() == region.branchKeys()) {
            ByteBuffer key = ByteBuffer.wrap(Bytes.copy(above.lastKey()));
            long child = above.removeLastChild();
            write(above, level + 1, region.branchPages());
            above.child(key, child);
        }
        return above;
    }

    private PageWriter branch(int level) {
        while (levels.size() <= level) {
            levels.add(new PageWriter());
        }
        return levels.get(level);
    }

    /** Writes the top branch as the root, at its fixed position. */
    private void endTree() {
        if (detachedLinked != detachedWritten) {
            throw otherDetachedRows();
        }
        ended = true;
        for (int level = 0; level + 1 < levels.size(); level++) {
            write(levels.get(level), level + 1, region.branchPages());
        }
        PageWriter root = branch(Math.max(0, levels.size() - 1));
        addFree(region.root() - nextPage);
        ready.add(
                root.count() == 0
                        ? root.leaf(region.root(), region.branchPages())
                        : root.branch(region.root(), region.branchPages()));
        close();
    }

    private void addFree(long pages) {
        free.add(nextPage, pages);
        for (long left = pages; left > 0; left -= ZERO_PAGES) {
            ready.add(ZEROS.slice(0, (int) Math.min(left, ZERO_PAGES) * Format.PAGE_SIZE));
        }
    }

    private IllegalStateException tooMuch() {
        return new IllegalStateException("bucket " + name() + " has more rows than its declared bounds");
    }

    private IllegalStateException otherDetachedRows() {
        return new IllegalStateException("bucket " + name() + " does not have its declared detached rows");
    }

    private String name() {
        return new String(source.name(), StandardCharsets.UTF_8);
    }

    void close() {
        if (rows != null) {
            rows.close();
            rows = null;
        }
        if (detached != null) {
            detached.close();
            detached = null;
        }
        source.close();
    }
}
