package dev.quoin.etcd.files.wal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lists the files of a log. Each is named {@code SEQUENCE-INDEX.wal}, where both numbers have 16 hexadecimal digits.
 */
final class WalFiles {
    private static final Pattern NAME = Pattern.compile("([0-9a-f]{16})-([0-9a-f]{16})\\.wal");

    private WalFiles() {}

    /** A WAL file and its sequence number. */
    record WalFile(Path path, long sequence) {}

    /**
     * Lists the files in order. etcd may have purged the oldest ones.
     *
     * @throws WalException if there are no files or the sequence has a gap
     */
    static List<WalFile> in(Path dir) throws IOException {
        List<WalFile> files;
        try (Stream<Path> all = Files.list(dir)) {
            files = all.sorted().flatMap(WalFiles::file).toList();
        }
        if (files.isEmpty()) {
            throw new WalException(dir, "has no .wal file, expected one or more");
        }
        for (int i = 1; i < files.size(); i++) {
            long expected = files.get(i - 1).sequence + 1;
            if (files.get(i).sequence != expected) {
                throw new WalException(
                        files.get(i).path, "has sequence number " + files.get(i).sequence + ", expected " + expected);
            }
        }
        return files;
    }

    private static Stream<WalFile> file(Path path) {
        Matcher name = NAME.matcher(path.getFileName().toString());
        return name.matches()
                ? Stream.of(new WalFile(path, Long.parseUnsignedLong(name.group(1), 16)))
                : Stream.empty();
    }
}
