package dev.quoin.server.audit;

import dev.quoin.api.config.ConfigException;
import dev.quoin.server.log.RotationOptions;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** The destination of audit lines. It is used by a single thread, and its methods may block. */
interface AuditOutput extends AutoCloseable {
    /**
     * Writes complete lines.
     *
     * @throws IOException if the write fails, in which case none of the lines is written
     */
    void write(ByteBuffer lines) throws IOException;

    @Override
    default void close() {}

    /** Opens a file, or standard output for {@code -}. */
    @SuppressWarnings("ByteBufferBackingArray") // The lines are always in a heap buffer.
    static AuditOutput open(String target, RotationOptions rotation) {
        if (target.equals("-")) {
            FileOutputStream out = new FileOutputStream(FileDescriptor.out);
            return lines -> out.write(lines.array(), lines.arrayOffset() + lines.position(), lines.remaining());
        }
        try {
            return new AuditFile(Path.of(target), rotation);
        } catch (IOException e) {
            throw new ConfigException("--audit-log: cannot write to " + target + " ("
                    + e.getClass().getSimpleName() + ")");
        }
    }
}
