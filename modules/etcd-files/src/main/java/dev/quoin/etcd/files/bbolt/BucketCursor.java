package dev.quoin.etcd.files.bbolt;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over a bucket's rows in key order. Along the way, it checks that each page is within its parent's key
 * bounds, that there are no cycles, and that keys ascend across pages. It keeps the pages on the path from the root to
 * the current row in memory. Not thread-safe.
 */
public final class BucketCursor {
    private final PageFile file;
    private final Bucket bucket;
    private final PageVisitor visitor;
    private final Deque<Step> path = new ArrayDeque<>();
    private boolean begun;

    /** Called for each page that the cursor enters. */
    interface PageVisitor {
        void entered(Page page) throws IOException;
    }

    /** A page on the path to the current row, and the position in it. */
    private static final class Step {
        private final Page page;
        /** Exclusive upper bound of the keys in this subtree, or null if there is none. */
        private final @Nullable ByteBuffer below;

        private int at;

        Step(Page page, @Nullable ByteBuffer below) {
            this.page = page;
            this.below = below;
        }
    }

    BucketCursor(PageFile file, Bucket bucket) {
        this(file, bucket, page -> {});
    }

    BucketCursor(PageFile file, Bucket bucket, PageVisitor visitor) {
        this.file = file;
        this.bucket = bucket;
        this.visitor = visitor;
    }

    /** Moves to the next row, or to the first on the first call. Returns false at the end. */
    public boolean next() throws IOException {
        if (!begun) {
            begun = true;
            enter(bucket.rootPage(), null, null);
            return descend();
        }
        if (path.isEmpty()) {
            return false;
        }
        path.getLast().at++;
        return settle();
    }

    /** Moves to the first row at or after a key. Returns false if there is none. */
    public boolean seek(byte[] key) throws IOException {
        ByteBuffer wanted = ByteBuffer.wrap(key);
        path.clear();
        begun = true;
        enter(bucket.rootPage(), null, null);
        while (true) {
            Step step = path.getLast();
            int found = search(step.page, wanted);
            if (step.page.isLeaf()) {
                step.at = found < 0 ? -found - 1 : found;
                return settle();
            }
            step.at = Math.max(0, found < 0 ? -found - 2 : found);
            enterChild(step);
        }
    }

    void limitTo(Leaf leaf) throws IOException {
        begun = true;
        enter(
                file.page(leaf.page()),
                ByteBuffer.wrap(leaf.from()),
                leaf.below().length == 0 ? null : ByteBuffer.wrap(leaf.below()));
        path.getLast().at = -1;
    }

    void leaves(Consumer<Leaf> found) throws IOException {
        if (!next() || path.size() == 1) {
            found.accept(new Leaf(0, new byte[0], new byte[0]));
            return;
        }
        int branchLevels = path.size() - 1;
        path.clear();
        enter(bucket.rootPage(), null, null);
        leaves(branchLevels, found);
    }

    private void leaves(int branchLevels, Consumer<Leaf> found) throws IOException {
        Step step = path.getLast();
        Page page = step.page;
        if (page.isLeaf()) {
            found.accept(leaf(page.id(), page.key(0), step.below));
        }
        for (; page.isBranch() && step.at < page.count(); step.at++) {
            if (path.size() < branchLevels) {
                enterChild(step);
                leaves(branchLevels, found);
            } else {
                file.requireInside(page.child(step.at), "child " + step.at + " of page " + page.id());
                boolean last = step.at + 1 == page.count();
                found.accept(leaf(page.child(step.at), page.key(step.at), last ? step.below : page.key(step.at + 1)));
            }
        }
        path.removeLast();
    }

    private static Leaf leaf(long page, ByteBuffer from, @Nullable ByteBuffer below) {
        return new Leaf(page, Bytes.copy(from), below == null ? new byte[0] : Bytes.copy(below));
    }

    private static int search(Page page, ByteBuffer wanted) {
        int low = 0;
        int high = page.count() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = Bytes.compare(page.key(middle), wanted);
            if (order == 0) {
                return middle;
            }
            if (order < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return -low - 1;
    }

    /** Advances to the first row at or after the current position. */
    private boolean settle() throws IOException {
        while (!path.isEmpty() && path.getLast().at >= path.getLast().page.count()) {
            path.removeLast();
            if (!path.isEmpty()) {
                path.getLast().at++;
            }
        }
        return !path.isEmpty() && descend();
    }

    private boolean descend() throws IOException {
        while (path.getLast().page.isBranch()) {
            enterChild(path.getLast());
        }
        return path.getLast().at < path.getLast().page.count();
    }

    private void enterChild(Step parent) throws IOException {
        Page page = parent.page;
        long child = page.child(parent.at);
        file.requireInside(child, "child " + parent.at + " of page " + page.id());
        for (Step above : path) {
            if (above.page.id() == child) {
                throw new BboltException(file.path(), page.id(), "leads back to page " + child + ", expected no cycle");
            }
        }
        if (path.size() >= Format.MAX_DEPTH) {
            throw new BboltException(
                    file.path(), page.id(), "is nested too deeply, expected at most " + Format.MAX_DEPTH);
        }
        boolean last = parent.at + 1 == page.count();
        enter(file.page(child), page.key(parent.at), last ? parent.below : page.key(parent.at + 1));
    }

    private void enter(Page page, @Nullable ByteBuffer from, @Nullable ByteBuffer below) throws IOException {
        if (!page.isBranch() && !page.isLeaf()) {
            throw new BboltException(file.path(), page.id(), "is a free list, expected a branch or a leaf");
        }
        if (from != null) {
            if (page.count() == 0) {
                throw new BboltException(file.path(), page.id(), "is empty, expected rows");
            }
            if (Bytes.compare(page.key(0), from) < 0) {
                throw outside(page, "its first key is below the parent branch's lower bound");
            }
        }
        if (below != null && page.count() > 0 && Bytes.compare(page.key(page.count() - 1), below) >= 0) {
            throw outside(page, "its last key is not below the parent branch's next key");
        }
        visitor.entered(page);
        path.addLast(new Step(page, below));
    }

    private BboltException outside(Page page, String what) {
        return new BboltException(file.path(), page.id(), what + ", expected ascending keys");
    }

    private Step row() {
        Step step = path.peekLast();
        if (step == null || step.page.isBranch()) {
            throw new IllegalStateException("cursor is not positioned on a row");
        }
        return step;
    }

    /** Returns the current row's key. The buffer stays valid after the cursor moves. */
    public ByteBuffer key() {
        Step step = row();
        return step.page.key(step.at);
    }

    /** Returns the current row's value. The buffer stays valid after the cursor moves. */
    public ByteBuffer value() {
        Step step = row();
        return step.page.value(step.at);
    }

    /** Returns true if the row is a nested bucket. */
    public boolean isBucket() {
        Step step = row();
        return step.page.isBucket(step.at);
    }

    /** Returns the current row as a bucket. */
    public Bucket bucket() throws BboltException {
        return Bucket.of(file, row().page.id(), value());
    }
}
