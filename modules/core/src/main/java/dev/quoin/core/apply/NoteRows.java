package dev.quoin.core.apply;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quoin.api.consensus.EngineNotes;
import dev.quoin.core.store.Keys;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreTxn;
import dev.quoin.core.store.StoreView;
import dev.quoin.core.store.Tables;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;

/** Stores the consensus engine's notes. No hash covers them. Owned by the apply thread. */
final class NoteRows implements EngineNotes {
    private final Store store;
    private final Map<Integer, byte[]> unwritten = new TreeMap<>();

    NoteRows(Store store) {
        this.store = store;
    }

    @Override
    public void put(int slot, byte[] note) {
        unwritten.put(slot, note);
    }

    /** Must precede the transaction's entries, because it may be committed in parts. */
    void writeTo(StoreTxn txn) {
        unwritten.forEach((slot, note) -> txn.tables().put(Tables.META, row(slot), note));
        unwritten.clear();
    }

    @Override
    public byte[] get(int slot) {
        try (StoreView view = store.openView()) {
            ByteBuffer note = view.backend().get(Tables.META, row(slot));
            return note == null ? Keys.EMPTY : Keys.copy(note);
        }
    }

    private static byte[] row(int slot) {
        return ("note/" + slot).getBytes(UTF_8);
    }
}
