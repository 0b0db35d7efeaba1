package dev.quoin.server.utl;

import dev.quoin.api.host.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Compression and archive formats in which snapshots are often stored. Each format is recognized by its magic number,
 * which never matches a database file.
 */
enum ArchiveFormat {
    GZIP("gzip", 0, "1f8b"),
    ZSTD("zstd", 0, "28b52ffd"),
    XZ("xz", 0, "fd377a585a00"),
    BZIP2("bzip2", 0, "425a68"),
    LZ4("lz4", 0, "04224d18"),
    COMPRESS("compress", 0, "1f9d"),
    SEVEN_ZIP("7z", 0, "377abcaf271c"),
    ZIP("zip", 0, "504b0304"),
    TAR("tar", 257, "7573746172");

    private final String format;
    private final int at;

    @SuppressWarnings("ImmutableEnumChecker") // Never modified or exposed.
    private final byte[] magic;

    ArchiveFormat(String format, int at, String magic) {
        this.format = format;
        this.at = at;
        this.magic = HexFormat.of().parseHex(magic);
    }

    /** Returns the name of the file's format, or null if it is none of these. */
    static @Nullable String format(DiskFile file) throws IOException {
        for (ArchiveFormat each : values()) {
            ByteBuffer found = ByteBuffer.allocate(each.magic.length);
            if (file.read(found, each.at) == each.magic.length && Arrays.equals(found.array(), each.magic)) {
                return each.format;
            }
        }
        return null;
    }
}
