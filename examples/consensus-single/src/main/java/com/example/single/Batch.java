package com.example.single;

import dev.quoin.api.consensus.Entry;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Consecutive commands of one term, which become durable together. A batch is never empty. */
record Batch(long term, long firstIndex, List<byte[]> commands) {
    long lastIndex() {
        return firstIndex + commands.size() - 1;
    }

    List<Entry> entriesAfter(long index) {
        List<Entry> entries = new ArrayList<>();
        for (long next = Math.max(firstIndex, index + 1); next <= lastIndex(); next++) {
            entries.add(new Entry(next, term, commands.get((int) (next - firstIndex))));
        }
        return entries;
    }

    byte[] encode() {
        int size = 2 * Long.BYTES
                + commands.stream()
                        .mapToInt(command -> Integer.BYTES + command.length)
                        .sum();
        ByteBuffer bytes = ByteBuffer.allocate(size).putLong(term).putLong(firstIndex);
        commands.forEach(command -> bytes.putInt(command.length).put(command));
        return bytes.array();
    }

    static Batch decode(byte[] encoded) {
        ByteBuffer bytes = ByteBuffer.wrap(encoded);
        long term = bytes.getLong();
        long firstIndex = bytes.getLong();
        List<byte[]> commands = new ArrayList<>();
        while (bytes.hasRemaining()) {
            byte[] command = new byte[bytes.getInt()];
            bytes.get(command);
            commands.add(command);
        }
        return new Batch(term, firstIndex, commands);
    }
}
