package dev.quoin.compress;

import com.github.luben.zstd.util.Native;
import com.github.luben.zstd.util.ZstdVersion;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** The layout and the limits of compressed chunks. */
public final class Chunks {
    /** The largest message that a chunk can hold. */
    public static final int MAX_MESSAGE_BYTES = 8 << 20;

    /** The header has the flags (1 byte), the message's size (4) and the message's CRC-32C (4). */
    static final int HEADER_BYTES = 9;

    static final int SIZE_AT = 1;
    static final int CRC_AT = 5;

    /** The flag of a chunk that starts a stream. */
    static final byte STARTS = 1;

    /** The base-2 logarithm of the distance over which a chunk may refer to earlier bytes. */
    static final int WINDOW_LOG = 21;

    /** The size of the native buffers through which all bytes pass. */
    static final int BUFFER_BYTES = 64 << 10;

    private Chunks() {}

    /** Returns the largest size of a chunk that holds a message of the given size. */
    public static long maxChunkBytes(int messageBytes) {
        return messageBytes + messageBytes / 128L + 128;
    }

    /** Returns true if the native library works on this machine. The first call loads it. */
    public static boolean isAvailable() {
        return Library.IS_LOADED;
    }

    /** Loads the native library on first use. */
    private static final class Library {
        private static final String PATH_PROPERTY = "ZstdNativePath";
        static final boolean IS_LOADED = load();

        private static boolean load() {
            boolean pathIsGiven = System.getProperty(PATH_PROPERTY) != null;
            try {
                preferInstalledCopy();
                Native.load();
                return true;
            } catch (LinkageError | IllegalCallerException e) {
                System.getLogger(Chunks.class.getName())
                        .log(System.Logger.Level.WARNING, "compression is off, because zstd cannot be loaded: " + e);
                return false;
            } finally {
                // A plugin's own zstd would otherwise load the same file, which the JVM allows only one class loader.
                if (!pathIsGiven) {
                    System.clearProperty(PATH_PROPERTY);
                }
            }
        }

        /** Selects the distribution's copy. The library would otherwise need a writable temporary directory. */
        private static void preferInstalledCopy() {
            if (!System.getProperty("os.name", "").equals("Linux") || System.getProperty(PATH_PROPERTY) != null) {
                return;
            }
            String file = System.mapLibraryName("zstd-jni-" + ZstdVersion.VERSION);
            Arrays.stream(System.getProperty("java.library.path", "").split(File.pathSeparator))
                    .map(directory -> Path.of(directory, "linux", System.getProperty("os.arch", ""), file))
                    .filter(path -> path.isAbsolute() && Files.isRegularFile(path))
                    .findFirst()
                    .ifPresent(path -> System.setProperty(PATH_PROPERTY, path.toString()));
        }
    }
}
