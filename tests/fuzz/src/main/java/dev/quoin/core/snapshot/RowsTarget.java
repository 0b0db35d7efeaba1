package dev.quoin.core.snapshot;

import static dev.quoin.tests.fuzz.Oracle.require;
import static dev.quoin.tests.fuzz.Oracle.requireEqual;

import dev.quoin.api.consensus.Membership;
import dev.quoin.api.consensus.SnapshotMeta;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.core.store.Tables;
import dev.quoin.testkit.storage.memory.MemoryBackendProvider;
import dev.quoin.tests.fuzz.Inputs;
import dev.quoin.tests.fuzz.Target;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Reads a snapshot stream. The result must not depend on how the stream is cut, and the rows of an accepted stream must
 * encode to the same bytes.
 */
public final class RowsTarget implements Target {
    @Override
    public List<byte[]> seeds() {
        MemoryBackendProvider memory = new MemoryBackendProvider();
        StorageBackendContext context = new StorageBackendContext(Path.of("data"), Tables.ALL);
        try (StorageBackend backend = memory.open(memory.configSpec().read(Map.of()), context)) {
            BulkRowWriter rows = new BulkRowWriter(backend);
            Tables.ALL.forEach(table -> rows.put(table, Inputs.bytes("k"), new byte[Tables.ALL.indexOf(table)]));
            rows.end(1);
            ByteBuffer stream = ByteBuffer.allocate(4096);
            try (var source = new OutgoingSnapshot(new SnapshotMeta(1, 1, Membership.empty()), backend.openView())) {
                while (source.read(stream) >= 0) {
                    require(stream.hasRemaining(), "the seed fits its buffer");
                }
            }
            return List.of(Inputs.prefixed(Inputs.REPAIR, Arrays.copyOf(stream.array(), stream.position())));
        }
    }

    @Override
    public void run(byte[] input) {
        byte[] stream = Inputs.rest(input);
        int end = stream.length - Integer.BYTES;
        if (Inputs.repairs(input) && end >= 0) {
            ByteBuffer.wrap(stream).putInt(end, Inputs.crc32c(stream, 0, end));
        }
        requireEqual(read(stream, input.length + 1), read(stream, 5), "the outcome");
    }

    private static String read(byte[] stream, int chunkSize) {
        ByteBuffer encoded = ByteBuffer.allocate(stream.length);
        RowReader reader = new RowReader((table, key, value) -> encoded.put((byte) (Tables.ALL.indexOf(table) + 1))
                .putInt(key.length)
                .putInt(value.length)
                .put(key)
                .put(value));
        try {
            for (byte[] chunk : Inputs.chunks(stream, chunkSize)) {
                reader.take(ByteBuffer.wrap(chunk));
            }
            reader.requireDone();
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
        int rowBytes = stream.length - SnapshotFormat.HEADER_SIZE - SnapshotFormat.END_SIZE;
        requireEqual(ByteBuffer.wrap(stream, SnapshotFormat.HEADER_SIZE, rowBytes), encoded.flip(), "the rows");
        return reader.count() + " rows";
    }
}
