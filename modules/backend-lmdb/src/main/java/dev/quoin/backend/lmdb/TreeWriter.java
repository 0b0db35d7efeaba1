package dev.quoin.backend.lmdb;

import dev.quoin.backend.lmdb.lib.WriteTransaction;
import dev.quoin.backend.lmdb.page.Pages;
import dev.quoin.backend.lmdb.page.Tree;
import java.lang.foreign.MemorySegment;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes records to one LMDB tree. First verifies the checksums of the pages that LMDB will read, because LMDB does not
 * validate them.
 */
final class TreeWriter {
    private final Pages pages;
    private final byte[] name;
    private final long root;
    private final WriteTransaction txn;
    private final IntSupplier opener;
    private final Consumer<TreeWrite> journal;
    private int database = -1;

    /**
     * Creates a writer.
     *
     * @param opener returns the tree's handle, and is called before the first write
     * @param journal receives each write
     */
    TreeWriter(
            Pages pages,
            byte[] name,
            long root,
            WriteTransaction txn,
            IntSupplier opener,
            Consumer<TreeWrite> journal) {
        this.name = name;
        this.journal = journal;
        this.pages = pages;
        this.root = root;
        this.txn = txn;
        this.opener = opener;
    }

    /** Returns the tree's root page before the transaction. */
    long root() {
        return root;
    }

    /** Writes a record, or deletes it if the value is null. */
    void write(byte[] key, @Nullable MemorySegment value) {
        if (database < 0) {
            database = opener.getAsInt();
        }
        Tree.checkPath(pages, root, key);
        if (value == null) {
            txn.delete(database, key);
        } else {
            txn.put(database, key, value);
        }
        journal.accept(new TreeWrite(name, key, value));
    }
}
