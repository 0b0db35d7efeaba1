package dev.quoin.backend.support.sealed;

import dev.quoin.backend.support.StorageErrors;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * An immutable version of all tables.
 *
 * @param sequence the sequence number, which increases by 1 with each state
 * @param nextPage the next page number to allocate
 * @param tables the names of all tables that the store has ever had
 * @param roots the tree roots, in the same order as {@code tables}
 */
record State(long sequence, long nextPage, List<String> tables, List<Root> roots) {
    static final State FIRST = new State(0, 1, List.of(), List.of());

    /**
     * Returns a copy with the tables reordered. The tables in {@code used} come first, so that each one's index equals
     * its ordinal. All other tables follow.
     */
    State arrange(List<String> used) {
        List<String> names = new ArrayList<>(used);
        tables.stream().filter(name -> !used.contains(name)).forEach(names::add);
        List<Root> arranged = names.stream()
                .map(name -> tables.contains(name) ? roots.get(tables.indexOf(name)) : Root.EMPTY)
                .toList();
        return new State(sequence, nextPage, List.copyOf(names), arranged);
    }

    State next(long newNextPage, List<Root> newRoots) {
        return new State(sequence + 1, newNextPage, tables, List.copyOf(newRoots));
    }

    byte[] encode() {
        List<byte[]> names = tables.stream()
                .map(name -> name.getBytes(StandardCharsets.UTF_8))
                .toList();
        int size = 2 * Long.BYTES + Integer.BYTES;
        for (byte[] name : names) {
            size += Short.BYTES + name.length + Long.BYTES + Integer.BYTES;
        }
        ByteBuffer bytes = ByteBuffer.allocate(size).putLong(sequence).putLong(nextPage);
        bytes.putInt(names.size());
        for (int i = 0; i < names.size(); i++) {
            bytes.putShort((short) names.get(i).length).put(names.get(i));
            bytes.putLong(roots.get(i).page()).putInt(roots.get(i).height());
        }
        return bytes.array();
    }

    static State decode(Path directory, byte[] encoded) {
        try {
            ByteBuffer bytes = ByteBuffer.wrap(encoded);
            long sequence = bytes.getLong();
            long nextPage = bytes.getLong();
            List<String> tables = new ArrayList<>();
            List<Root> roots = new ArrayList<>();
            for (int left = bytes.getInt(); left > 0; left--) {
                byte[] name = new byte[bytes.getShort()];
                bytes.get(name);
                tables.add(new String(name, StandardCharsets.UTF_8));
                roots.add(new Root(bytes.getLong(), bytes.getInt()));
            }
            return new State(sequence, nextPage, List.copyOf(tables), List.copyOf(roots));
        } catch (BufferUnderflowException e) {
            throw StorageErrors.corrupt(directory, "the roots of its encrypted tables are damaged");
        }
    }
}
