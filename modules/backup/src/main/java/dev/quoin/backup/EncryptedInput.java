package dev.quoin.backup;

import dev.quoin.api.host.Seal;
import dev.quoin.api.host.Sealing;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Reads the output of {@link EncryptedOutput}, after its magic number. */
final class EncryptedInput extends BlockInput {
    private static final int MAX_FRAME_BYTES = 2 * EncryptedOutput.CHUNK_BYTES;

    private final String name;
    private final InputStream source;
    private final Seal seal;
    private long number;

    EncryptedInput(String name, Sealing sealing, InputStream source) throws IOException {
        this.name = name;
        this.source = source;
        byte[] header = frame();
        try {
            this.seal = sealing.open(Path.of("it"), header, name);
        } catch (IOException e) {
            throw new DamagedObjectException(name, "cannot be decrypted: " + e.getMessage());
        }
    }

    private byte[] frame() throws IOException {
        int length = ByteBuffer.wrap(exactly(Integer.BYTES)).getInt();
        if (length < 0 || length > MAX_FRAME_BYTES) {
            throw new DamagedObjectException(name, "is damaged: a chunk has an invalid length");
        }
        return exactly(length);
    }

    private byte[] exactly(int length) throws IOException {
        byte[] bytes = new byte[length];
        if (source.readNBytes(bytes, 0, length) < length) {
            throw new DamagedObjectException(name, "is truncated");
        }
        return bytes;
    }

    @Override
    @Nullable
    ByteBuffer nextBlock() throws IOException {
        byte[] plain = seal.open(number++, frame());
        if (plain == null || plain.length == 0 && source.read() >= 0) {
            throw new DamagedObjectException(name, "is damaged: chunk " + number + " fails authentication");
        }
        return plain.length == 0 ? null : ByteBuffer.wrap(plain);
    }

    @Override
    public void close() throws IOException {
        source.close();
    }

    /** Returns true if the object was written with the key that encrypts new objects. */
    boolean hasCurrentKey() {
        return seal.isCurrent();
    }
}
