package dev.quoin.server.log;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/**
 * Manages rotated log files. As in etcd, they are stored next to the active file and have a timestamp in their names.
 */
public final class RotatedFiles {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH-mm-ss.SSS");
    private static final String TIME_FORM = "\\d{4}-\\d\\d-\\d\\dT\\d\\d-\\d\\d-\\d\\d\\.\\d{3}";
    private static final String COMPRESSED = ".gz";

    private final Path present;
    private final RotationOptions options;
    private final String begin;
    private final String end;

    /** Manages the rotated copies of a file, which need not exist yet. */
    public RotatedFiles(Path present, RotationOptions options) {
        this.present = present.toAbsolutePath();
        this.options = options;
        String name = String.valueOf(present.getFileName());
        int dot = name.lastIndexOf('.');
        this.begin = (dot < 0 ? name : name.substring(0, dot)) + "-";
        this.end = dot < 0 ? "" : name.substring(dot);
    }

    /** Renames the active file to a timestamped name. */
    public void add() throws IOException {
        ZoneId zone = options.localTime() ? ZoneId.systemDefault() : ZoneOffset.UTC;
        String time = TIME.format(Instant.now().atZone(zone));
        Files.move(present, present.resolveSibling(begin + time + end), StandardCopyOption.ATOMIC_MOVE);
    }

    /**
     * Runs {@link #cleanUp} on a separate thread, so that compression does not delay logging.
     *
     * @param failed receives any error
     */
    public void cleanUpAsync(Consumer<IOException> failed) {
        Thread.ofPlatform().daemon().name("log-rotation").start(() -> {
            try {
                cleanUp();
            } catch (IOException e) {
                failed.accept(e);
            }
        });
    }

    /** Deletes files beyond the age and count limits, and compresses the rest if configured. */
    synchronized void cleanUp() throws IOException {
        List<Path> newestFirst;
        try (Stream<Path> files = Files.list(present.getParent())) {
            newestFirst = files.filter(this::isFormer)
                    .sorted(Comparator.comparing(Path::getFileName).reversed())
                    .toList();
        }
        Instant oldest = Instant.now().minus(Duration.ofDays(options.maxAgeDays()));
        for (int i = 0; i < newestFirst.size(); i++) {
            Path file = newestFirst.get(i);
            boolean tooMany = options.maxBackups() > 0 && i >= options.maxBackups();
            boolean tooOld = options.maxAgeDays() > 0
                    && Files.getLastModifiedTime(file).toInstant().isBefore(oldest);
            if (tooMany || tooOld) {
                Files.deleteIfExists(file);
            } else if (options.compress() && !file.toString().endsWith(COMPRESSED)) {
                compress(file);
            }
        }
    }

    private boolean isFormer(Path file) {
        String name = String.valueOf(file.getFileName());
        String plain = name.endsWith(COMPRESSED) ? name.substring(0, name.length() - COMPRESSED.length()) : name;
        return plain.startsWith(begin)
                && plain.endsWith(end)
                && plain.length() > begin.length() + end.length()
                && plain.substring(begin.length(), plain.length() - end.length())
                        .matches(TIME_FORM);
    }

    private static void compress(Path file) throws IOException {
        Path target = file.resolveSibling(file.getFileName() + COMPRESSED);
        // The compressed file must have the same permissions as the original.
        Files.deleteIfExists(target);
        Files.createFile(target, PosixFilePermissions.asFileAttribute(Files.getPosixFilePermissions(file)));
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(target))) {
            Files.copy(file, out);
        }
        Files.delete(file);
    }
}
