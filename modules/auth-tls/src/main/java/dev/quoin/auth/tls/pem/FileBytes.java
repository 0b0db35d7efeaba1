package dev.quoin.auth.tls.pem;

import dev.quoin.auth.tls.config.Side.NamedFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Reads small files into memory, and reports failures with Go's error messages. */
public final class FileBytes {
    /** The file size limit. It is far above the size of the largest CA bundles, which is a few hundred kilobytes. */
    private static final int MAX_BYTES = 16 << 20;

    private FileBytes() {}

    /**
     * Reads a file, following symbolic links.
     *
     * @throws BadFileException if the file cannot be read
     */
    public static byte[] read(NamedFile file) throws BadFileException {
        try (InputStream in = Files.newInputStream(Path.of(file.path()))) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new BadFileException(file, "larger than the limit of 16 MiB");
            }
            return bytes;
        } catch (NoSuchFileException e) {
            throw new BadFileException(file, "no such file or directory");
        } catch (AccessDeniedException e) {
            throw new BadFileException(file, "permission denied");
        } catch (IOException e) {
            boolean directory = Files.isDirectory(Path.of(file.path()));
            throw new BadFileException(file, directory ? "is a directory" : "cannot be read: " + e.getMessage());
        } catch (InvalidPathException e) {
            throw new BadFileException(file, "not a path: " + e.getReason());
        }
    }
}
