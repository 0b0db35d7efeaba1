package dev.quoin.backend.lmdb.page;

/**
 * Computes the checksums of the pages that a transaction wrote. LMDB never modifies a page of the old tree, so a page
 * was written if it is in the new tree but not in the old tree. To find those pages, this class descends both trees
 * together, comparing pages at the same height above the leaves. It skips the subtrees that the two trees share.
 */
public final class TreeDiff {
    private final Pages pages;
    private final PageSet oldRefs = new PageSet();
    private final PageSet newRefs = new PageSet();

    private TreeDiff(Pages pages) {
        this.pages = pages;
    }

    /** Updates the checksums for all trees that differ between two states of the file. */
    public static void sum(Pages pages, Meta before, Meta after) {
        new TreeDiff(pages).tree(before.free(), after.free());
        new TreeDiff(pages).tree(before.main(), after.main());
        // The main tree's checksums are now up to date, so its records can be read.
        Tree.forEach(pages, after.main().root(), node -> {
            if (pages.isSubTree(node)) {
                byte[] name = pages.key(node).toArray(java.lang.foreign.ValueLayout.JAVA_BYTE);
                long old = Tree.find(pages, before.main().root(), name);
                Meta.Db was = old < 0 ? Meta.Db.EMPTY : pages.subTree(old);
                new TreeDiff(pages).tree(was, pages.subTree(node));
            }
        });
    }

    private void tree(Meta.Db before, Meta.Db after) {
        if (before.root() == after.root()) {
            return;
        }
        PageSet oldLevel = level(before);
        PageSet newLevel = level(after);
        oldRefs.addAll(oldLevel);
        newRefs.addAll(newLevel);
        for (int height = Math.max(before.depth(), after.depth()); height > 0; height--) {
            PageSet oldBelow = new PageSet();
            PageSet newBelow = new PageSet();
            if (height <= before.depth()) {
                oldLevel.forEachNotIn(newRefs, page -> refs(pages.at(page), oldBelow));
                oldRefs.addAll(oldBelow);
            } else {
                oldBelow.addAll(oldLevel);
            }
            if (height <= after.depth()) {
                newLevel.forEachNotIn(oldRefs, page -> refs(pages.fresh(page), newBelow));
                newRefs.addAll(newBelow);
            } else {
                newBelow.addAll(newLevel);
            }
            oldLevel = oldBelow;
            newLevel = newBelow;
        }
        newLevel.forEachNotIn(oldRefs, this::bigValue);
        pages.flushSums();
    }

    private void bigValue(long first) {
        long last = first + pages.overflowPages(pages.fresh(first)) - 1;
        for (long page = first + 1L; page <= last; page++) {
            pages.fresh(page);
        }
    }

    private static PageSet level(Meta.Db tree) {
        PageSet level = new PageSet();
        if (tree.root() != Meta.Db.NO_ROOT) {
            level.add(tree.root());
        }
        return level;
    }

    /**
     * Collects the pages that a page refers to: the children of a branch page, or the first overflow page of each large
     * value in a leaf page.
     */
    private void refs(long at, PageSet below) {
        boolean branch = pages.isBranch(at);
        for (int i = 0; i < pages.nodes(at); i++) {
            long node = pages.node(at, i);
            if (branch) {
                below.add(pages.child(node));
            } else if (pages.isBig(node)) {
                below.add(pages.bigPage(node));
            }
        }
    }
}
