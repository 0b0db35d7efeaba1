package dev.quoin.server.audit;

import dev.quoin.server.log.RotatedFiles;
import dev.quoin.server.log.RotationOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An audit log file. It is readable only by its owner, and is rotated when it reaches its size limit. */
final class AuditFile implements AuditOutput {
    private static final Logger LOG = LoggerFactory.getLogger(AuditFile.class);

    private final Path path;
    private final RotationOptions rotation;
    private final RotatedFiles rotatedFiles;
    private FileChannel file;

    AuditFile(Path path, RotationOptions rotation) throws IOException {
        this.path = path;
        this.rotation = rotation;
        this.rotatedFiles = new RotatedFiles(path, rotation);
        this.file = open();
    }

    private FileChannel open() throws IOException {
        return FileChannel.open(
                path,
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    }

    /**
     * Appends the lines. If the write fails, for example on a full disk, truncates the file so that no partial line
     * remains.
     */
    @Override
    public void write(ByteBuffer lines) throws IOException {
        if (file.size() >= rotation.maxBytes()) {
            rotate();
        }
        long end = file.size();
        try {
            for (long at = end; lines.hasRemaining(); ) {
                at += file.write(lines, at);
            }
        } catch (IOException e) {
            takeBack(end, e);
            throw e;
        }
    }

    private void takeBack(long end, IOException error) {
        try {
            file.truncate(end);
        } catch (IOException e) {
            error.addSuppressed(e);
        }
    }

    private void rotate() {
        try {
            rotatedFiles.add();
            FileChannel full = file;
            file = open();
            full.close();
            rotatedFiles.cleanUpAsync(error -> LOG.warn("failed to clean up rotated audit logs", error));
        } catch (IOException e) {
            LOG.warn("failed to rotate the audit log; continuing in the current file: {}", e.toString());
        }
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
