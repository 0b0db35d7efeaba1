package dev.quoin.backend.lmdb;

import dev.quoin.api.storage.StorageException;
import dev.quoin.backend.lmdb.page.Pages;
import dev.quoin.backend.lmdb.page.TreeCursor;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Copies a store in steps, between which the source accepts writes. It copies the records of LMDB's trees, so it also
 * keeps the tables that are not open.
 *
 * <p>The records before the position are equal in both stores, because the copy repeats the writes to them. A step
 * reads the source's latest state, so it never replaces a record with an older one. The caller must not let a step
 * overlap a write.
 */
final class StoreCopy {
    /** The bytes that a step copies. A sync waits for at most one step. */
    private static final long STEP_BYTES = 4 << 20;

    private final LmdbStore source;
    private final LmdbStore target;
    /** The names of the trees that remain. The position is in the first one. */
    private final Deque<byte[]> trees;
    /** The first key to copy, or null at the start of a tree. */
    private byte @Nullable [] position;

    private @Nullable StorageException failure;

    StoreCopy(LmdbStore source, LmdbStore target) {
        this.source = source;
        this.target = target;
        this.trees = new ArrayDeque<>(source.treeNames());
    }

    LmdbStore target() {
        return target;
    }

    /** Copies the next records. Returns false once the copy is complete. */
    boolean step() {
        if (failure != null) {
            throw failure;
        }
        Pages pages = source.pages();
        List<TreeWrite> records = new ArrayList<>();
        long bytes = 0;
        while (!trees.isEmpty() && bytes < STEP_BYTES) {
            TreeCursor cursor = new TreeCursor(pages, source.root(trees.element()));
            boolean more = position == null ? cursor.first() : cursor.seek(position);
            for (; more && bytes < STEP_BYTES; more = cursor.next()) {
                MemorySegment value = pages.value(cursor.node());
                TreeWrite record = new TreeWrite(trees.element(), key(cursor), value);
                records.add(record);
                bytes += LmdbStore.bytes(record);
            }
            position = more ? key(cursor) : null;
            if (!more) {
                trees.remove();
            }
        }
        target.repeat(records, source.appliedIndex());
        return !trees.isEmpty();
    }

    private byte[] key(TreeCursor cursor) {
        return source.pages().key(cursor.node()).toArray(ValueLayout.JAVA_BYTE);
    }

    /** Repeats writes that the source has committed. An error fails only the next step. */
    void repeat(List<TreeWrite> writes) {
        try {
            if (failure == null) {
                target.repeat(writes.stream().filter(this::isBehind).toList(), source.appliedIndex());
            }
        } catch (StorageException e) {
            failure = e;
        }
    }

    /** Returns false for a record that a step will copy. Writing it early would leave the pages before it half full. */
    private boolean isBehind(TreeWrite write) {
        if (Arrays.equals(write.tree(), trees.peek())) {
            return position != null && Arrays.compareUnsigned(write.key(), position) < 0;
        }
        return trees.stream().noneMatch(tree -> Arrays.equals(tree, write.tree()));
    }

    /** Fails the next step, because the copy may have missed a write. */
    void fail(StorageException cause) {
        failure = cause;
    }
}
