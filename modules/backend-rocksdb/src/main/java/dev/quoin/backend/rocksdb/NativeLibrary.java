package dev.quoin.backend.rocksdb;

import dev.quoin.api.storage.StorageException;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.rocksdb.RocksDB;
import org.rocksdb.util.Environment;

/**
 * Loads the native library from its jar or from a directory with a pre-extracted copy. Loading a pre-extracted copy is
 * faster and needs no writable temporary directory.
 */
final class NativeLibrary {
    /**
     * System property that a launcher sets to the directory of the pre-extracted library. A directory in the
     * configuration takes precedence.
     */
    static final String DIRECTORY_PROPERTY = "quoin.rocksdb.native-library-dir";

    private NativeLibrary() {}

    /** Loads the library if necessary. */
    static void load(Optional<String> configured) {
        String directory = configured.orElse(System.getProperty(DIRECTORY_PROPERTY));
        try {
            if (directory == null) {
                RocksDB.loadLibrary();
            } else {
                RocksDB.loadLibrary(List.of(directory));
            }
        } catch (UnsatisfiedLinkError | RuntimeException e) {
            String where =
                    directory == null ? "the temporary directory " + System.getProperty("java.io.tmpdir") : directory;
            throw new StorageException(
                    StorageException.Kind.IO,
                    where + ": cannot load the RocksDB native library: " + why(e)
                            + ": it needs glibc on Linux; on other systems use --backend=lmdb or --backend=mapdb",
                    e);
        }
    }

    /**
     * Returns the reason why the library failed to load. RocksDB reports only the error of its last attempt, in which
     * it tries the library in the jar. If a pre-extracted library exists, its link error is more informative, so this
     * method returns that error instead.
     */
    @SuppressWarnings("restricted") // loads the library to get its link error
    private static String why(Throwable thrown) {
        for (String directory : System.getProperty("java.library.path", "").split(File.pathSeparator, -1)) {
            Path library = Path.of(directory, Environment.getJniLibraryFileName("rocksdb"));
            if (!directory.isEmpty() && Files.isReadable(library)) {
                try {
                    System.load(library.toAbsolutePath().toString());
                } catch (UnsatisfiedLinkError e) {
                    return firstLine(e);
                }
            }
        }
        return firstLine(thrown);
    }

    private static String firstLine(Throwable thrown) {
        return String.valueOf(thrown.getMessage()).lines().findFirst().orElse("unknown");
    }
}
