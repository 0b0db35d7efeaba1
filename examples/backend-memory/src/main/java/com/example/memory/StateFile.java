package com.example.memory;

import dev.quoin.backend.support.StorageErrors;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/**
 * Stores a state on disk. The file holds the applied index, each table with its records, and a checksum of all this
 * data. A new state is written to a temporary file, which is then renamed over the old file. A crash therefore leaves
 * either the old state or the new state intact.
 */
final class StateFile {
    private final Path directory;
    private final Path file;
    private final Path draft;
    /**
     * A marker file that shows that the store has been used. Without it, a store that lost its state file would look
     * like a new store.
     */
    private final Path begun;

    StateFile(Path directory) {
        this.directory = directory;
        this.file = directory.resolve("state");
        this.draft = directory.resolve("state.new");
        this.begun = directory.resolve("begun");
    }

    State read() {
        try {
            if (Files.exists(file)) {
                // The last process may have ended before it synced the rename, and this state will count as durable.
                syncDirectory();
                return decode(Files.readAllBytes(file));
            }
            if (Files.exists(begun)) {
                throw StorageErrors.corrupt(file, "missing");
            }
            return new State(Map.of(), 0);
        } catch (IOException e) {
            throw StorageErrors.of(file, e);
        }
    }

    private State decode(byte[] bytes) throws IOException {
        int length = bytes.length - Long.BYTES;
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, 0, Math.max(0, length));
        if (length <= 0 || ByteBuffer.wrap(bytes).getLong(length) != checksum.getValue()) {
            throw StorageErrors.corrupt(file, "damaged");
        }
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        long applied = in.readLong();
        Map<String, NavigableMap<byte[], byte[]>> tables = new HashMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            NavigableMap<byte[], byte[]> records = State.emptyTable();
            tables.put(in.readUTF(), records);
            for (int more = in.readInt(); more > 0; more--) {
                records.put(in.readNBytes(in.readInt()), in.readNBytes(in.readInt()));
            }
        }
        return new State(tables, applied);
    }

    /** Writes the state, which is durable when this method returns. */
    void write(State state) {
        try {
            try (FileOutputStream out = new FileOutputStream(draft.toFile())) {
                CheckedOutputStream checked = new CheckedOutputStream(new BufferedOutputStream(out), new CRC32C());
                DataOutputStream data = new DataOutputStream(checked);
                encode(state, data);
                data.writeLong(checked.getChecksum().getValue());
                data.flush();
                out.getFD().sync();
            }
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            if (!Files.exists(begun)) {
                Files.createFile(begun);
            }
            syncDirectory();
        } catch (IOException e) {
            throw StorageErrors.of(file, e);
        }
    }

    private void syncDirectory() throws IOException {
        try (FileChannel names = FileChannel.open(directory, StandardOpenOption.READ)) {
            names.force(true);
        }
    }

    private static void encode(State state, DataOutputStream out) throws IOException {
        out.writeLong(state.applied());
        out.writeInt(state.tables().size());
        for (Map.Entry<String, NavigableMap<byte[], byte[]>> table :
                state.tables().entrySet()) {
            out.writeUTF(table.getKey());
            out.writeInt(table.getValue().size());
            for (Map.Entry<byte[], byte[]> row : table.getValue().entrySet()) {
                out.writeInt(row.getKey().length);
                out.write(row.getKey());
                out.writeInt(row.getValue().length);
                out.write(row.getValue());
            }
        }
    }

    long size() {
        try {
            return Files.exists(file) ? Files.size(file) : 0;
        } catch (IOException e) {
            throw StorageErrors.of(file, e);
        }
    }
}
