package dev.quoin.backend.support.sealed;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.Table;
import dev.quoin.backend.support.layered.BaseView;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A view of one state. The state's pages are retained until the view is closed. */
final class SealedView implements BaseView {
    private final Pages pages;
    private final States states;
    private final State state;

    SealedView(Pages pages, States states) {
        this.pages = pages;
        this.states = states;
        this.state = states.acquire();
    }

    @Override
    public @Nullable ByteBuffer get(Table table, byte[] key) {
        Root root = state.roots().get(table.ordinal());
        if (root.isEmpty()) {
            return null;
        }
        Page page = pages.page(root.page());
        for (int level = 1; level < root.height(); level++) {
            page = pages.page(page.child(page.toward(key)));
        }
        int at = page.ceiling(key);
        return at < page.count() && page.compare(at, key) == 0 ? pages.value(page, at) : null;
    }

    @Override
    public Cursor cursor(Table table, byte @Nullable [] from, byte @Nullable [] to) {
        return new TreeCursor(pages, state.roots().get(table.ordinal()), from, to);
    }

    /** Returns a cursor over all records of a table. It also works for a table that is no longer in use. */
    TreeCursor cursor(int table) {
        return new TreeCursor(pages, state.roots().get(table), null, null);
    }

    @Override
    public void close() {
        states.release(state);
    }
}
