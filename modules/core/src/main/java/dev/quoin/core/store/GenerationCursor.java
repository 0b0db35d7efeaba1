package dev.quoin.core.store;

import dev.quoin.api.storage.Cursor;
import java.nio.ByteBuffer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** A cursor over one of the {@link Generations}. It hides their prefix, and the rows that count as removed. */
final class GenerationCursor implements Cursor {
    private final Cursor rows;
    private final UnaryOperator<byte[]> prefixed;
    private final Predicate<ByteBuffer> isRemoved;
    private ByteBuffer key = ByteBuffer.allocate(0);
    private boolean isOnRow;

    GenerationCursor(Cursor rows, UnaryOperator<byte[]> prefixed, Predicate<ByteBuffer> isRemoved) {
        this.rows = rows;
        this.prefixed = prefixed;
        this.isRemoved = isRemoved;
    }

    private boolean settle(boolean hasMoved, boolean ascends) {
        for (isOnRow = hasMoved; isOnRow; isOnRow = ascends ? rows.next() : rows.previous()) {
            ByteBuffer row = rows.key();
            key = row.slice(Generations.PREFIX_BYTES, row.limit() - Generations.PREFIX_BYTES);
            if (!isRemoved.test(key)) {
                break;
            }
        }
        return isOnRow;
    }

    @Override
    public boolean first() {
        return settle(rows.first(), true);
    }

    @Override
    public boolean last() {
        return settle(rows.last(), false);
    }

    @Override
    public boolean seek(byte[] target) {
        return settle(rows.seek(prefixed.apply(target)), true);
    }

    @Override
    public boolean seekBefore(byte[] target) {
        return settle(rows.seekBefore(prefixed.apply(target)), false);
    }

    @Override
    public boolean next() {
        return settle(rows.next(), true);
    }

    @Override
    public boolean previous() {
        return settle(rows.previous(), false);
    }

    @Override
    public ByteBuffer key() {
        if (!isOnRow) {
            throw new IllegalStateException("cursor is not positioned");
        }
        return key.rewind();
    }

    @Override
    public ByteBuffer value() {
        return rows.value();
    }

    @Override
    public void close() {
        rows.close();
    }
}
