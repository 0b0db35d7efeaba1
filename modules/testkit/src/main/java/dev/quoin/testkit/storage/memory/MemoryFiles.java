package dev.quoin.testkit.storage.memory;

import dev.quoin.api.storage.FileTransfer;
import dev.quoin.api.storage.StorageException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** The model's files: one holds the encoded state, and the other its checksum. */
final class MemoryFiles implements FileTransfer {
    private static final String STATE = "state";
    private static final String CHECKSUM = "checksum";

    private final MemoryBackend backend;
    private final MemoryStore store;

    MemoryFiles(MemoryBackend backend, MemoryStore store) {
        this.backend = backend;
        this.store = store;
    }

    @Override
    public String format() {
        return "memory 1";
    }

    @Override
    public FileTransfer.Export beginExport() {
        byte[] state = encode(backend.committed());
        byte[] checksum = checksum(state);
        return new FileTransfer.Export() {
            @Override
            public List<StoreFile> files() {
                return List.of(new StoreFile(STATE, state.length), new StoreFile(CHECKSUM, checksum.length));
            }

            @Override
            public void read(StoreFile file, long position, ByteBuffer target) {
                target.put(file.name().equals(STATE) ? state : checksum, (int) position, target.remaining());
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public FileTransfer.Import beginImport() {
        backend.close();
        return new Receiver();
    }

    private static byte[] checksum(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return ByteBuffer.allocate(Long.BYTES).putLong(crc.getValue()).array();
    }

    private static byte[] encode(MemoryState state) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeLong(state.index());
            out.writeInt(state.names().size());
            for (int i = 0; i < state.names().size(); i++) {
                out.writeUTF(state.names().get(i));
                encode(state.roots()[i], out);
                out.writeInt(0);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static void encode(@Nullable Tree tree, DataOutputStream out) throws IOException {
        if (tree != null) {
            encode(tree.left(), out);
            out.writeInt(tree.key().length);
            out.write(tree.key());
            out.writeInt(tree.value().length);
            out.write(tree.value());
            encode(tree.right(), out);
        }
    }

    private static MemoryState decode(byte[] bytes) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            long index = in.readLong();
            @Nullable Tree[] roots = new Tree[in.readInt()];
            List<String> names = new ArrayList<>();
            for (int i = 0; i < roots.length; i++) {
                names.add(in.readUTF());
                for (int size = in.readInt(); size > 0; size = in.readInt()) {
                    roots[i] = Tree.put(roots[i], in.readNBytes(size), in.readNBytes(in.readInt()));
                }
            }
            return new MemoryState(names, roots, index);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new StorageException(StorageException.Kind.CORRUPT, problem);
        }
    }

    private final class Receiver implements FileTransfer.Import {
        private final Set<String> expected = new HashSet<>(List.of(STATE, CHECKSUM));
        private final ByteArrayOutputStream state = new ByteArrayOutputStream();
        private final ByteArrayOutputStream checksum = new ByteArrayOutputStream();
        private ByteArrayOutputStream current = state;

        @Override
        public void beginFile(String name) {
            require(expected.remove(name), "received the unexpected file " + name);
            current = name.equals(STATE) ? state : checksum;
        }

        @Override
        public void write(ByteBuffer part) {
            byte[] bytes = new byte[part.remaining()];
            part.get(bytes);
            current.writeBytes(bytes);
        }

        @Override
        public void finish(long appliedIndex) {
            byte[] bytes = state.toByteArray();
            require(Arrays.equals(checksum(bytes), checksum.toByteArray()), "the received files are damaged");
            MemoryState received = decode(bytes);
            require(received.index() == appliedIndex, "the received files end at index " + received.index());
            store.committed(received);
            store.sync(Runnable::run);
        }

        @Override
        public void close() {}
    }
}
