package dev.quoin.backend.lmdb.lib;

import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.StorageException.Kind;
import dev.quoin.backend.support.StorageErrors;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Loads the native library once. Uses a pre-extracted copy from a directory, or extracts the library from the jar. */
public final class NativeLibrary {
    /**
     * The system property that names the directory of a pre-extracted library. In order of precedence, the directory
     * comes from the backend's configuration, from this property, or from {@code java.library.path}.
     */
    static final String DIRECTORY_PROPERTY = "quoin.lmdb.native-library-dir";

    private static final String CURE = ": use --backend=mapdb, which needs no native library";

    private static @Nullable Lmdb loaded;

    private NativeLibrary() {}

    public static synchronized Lmdb load(Optional<String> configured) {
        if (loaded == null) {
            String directory = configured.orElse(System.getProperty(DIRECTORY_PROPERTY));
            loaded = directory == null
                    ? laidOut().map(NativeLibrary::load).orElseGet(NativeLibrary::extractAndLoad)
                    : load(Path.of(directory, fileName()));
        }
        return loaded;
    }

    private static Optional<Path> laidOut() {
        return Arrays.stream(System.getProperty("java.library.path", "").split(File.pathSeparator))
                .filter(directory -> !directory.isEmpty())
                .map(directory -> Path.of(directory, fileName()))
                .filter(Files::isReadable)
                .findFirst();
    }

    private static Lmdb load(Path file) {
        try {
            return new Lmdb(file);
        } catch (IllegalArgumentException | UnsatisfiedLinkError e) {
            throw new StorageException(
                    Kind.IO, file + ": cannot load the LMDB native library: " + e.getMessage() + CURE, e);
        }
    }

    private static Lmdb extractAndLoad() {
        Path file = null;
        try (InputStream library = NativeLibrary.class.getResourceAsStream(fileName())) {
            if (library == null) {
                throw new StorageException(
                        Kind.IO, fileName() + ": no LMDB native library is available for this platform" + CURE);
            }
            file = Files.createTempFile("quoin-lmdb-", ".so");
            Files.copy(library, file, StandardCopyOption.REPLACE_EXISTING);
            return load(file);
        } catch (IOException e) {
            throw StorageErrors.of(Path.of(System.getProperty("java.io.tmpdir")), e);
        } finally {
            remove(file);
        }
    }

    /** Deletes the extracted file, which is no longer needed once it is mapped. */
    private static void remove(@Nullable Path file) {
        if (file != null) {
            try {
                Files.deleteIfExists(file);
            } catch (IOException e) {
                file.toFile().deleteOnExit();
            }
        }
    }

    private static String fileName() {
        String architecture = System.getProperty("os.arch").toLowerCase(Locale.ROOT);
        String processor = architecture.equals("amd64") ? "x86_64" : architecture;
        if (System.getProperty("os.name").startsWith("Mac")) {
            return processor + "-macos-none.so";
        }
        return processor + (isMusl(processor) ? "-linux-musl.so" : "-linux-gnu.so");
    }

    /**
     * Returns true if this JVM runs on musl, Alpine's C library. A system may have both musl and glibc, so this checks
     * which one is mapped.
     */
    private static boolean isMusl(String processor) {
        String linker = "/lib/ld-musl-" + processor + ".so.1";
        if (!Files.exists(Path.of(linker))) {
            return false;
        }
        try {
            return Files.readString(Path.of("/proc/self/maps"), StandardCharsets.ISO_8859_1)
                    .contains(linker);
        } catch (IOException e) {
            return true;
        }
    }
}
