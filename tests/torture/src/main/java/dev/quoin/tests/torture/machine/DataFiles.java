package dev.quoin.tests.torture.machine;

import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_MODIFY;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.WatchService;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Damages and observes the files below a directory, without knowing their formats. */
public final class DataFiles {
    private static final int ATTEMPTS = 1000;

    /** The largest of this many random files is damaged, because small files are often only markers. */
    private static final int DRAWS = 3;

    private DataFiles() {}

    /** Flips bits of one byte in a random file, and returns the file and the offset. Prefers bytes that are not 0. */
    public static String flipByte(Path directory, RandomGenerator random) {
        try (Stream<Path> all = Files.walk(directory)) {
            List<Path> files = all.filter(
                            path -> Files.isRegularFile(path) && path.toFile().length() > 0)
                    .sorted()
                    .toList();
            if (files.isEmpty()) {
                return "no file in " + directory;
            }
            Path path = random.ints(DRAWS, 0, files.size())
                    .mapToObj(files::get)
                    .max(Comparator.comparingLong(drawn -> drawn.toFile().length()))
                    .orElseThrow();
            try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rwd")) {
                long offset = 0;
                int value = 0;
                for (int i = 0; i < ATTEMPTS && value == 0; i++) {
                    offset = random.nextLong(file.length());
                    file.seek(offset);
                    value = file.read();
                }
                file.seek(offset);
                file.write(value ^ random.nextInt(1, 256));
                return path + " at offset " + offset;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until a file is created or written, and returns false on timeout. */
    public static boolean awaitWrite(Path directory, Duration timeout) {
        try (WatchService watcher = directory.getFileSystem().newWatchService();
                Stream<Path> all = Files.walk(directory)) {
            for (Path path : all.filter(Files::isDirectory).toList()) {
                path.register(watcher, ENTRY_CREATE, ENTRY_MODIFY);
            }
            return watcher.poll(timeout.toNanos(), TimeUnit.NANOSECONDS) != null;
        } catch (IOException | UncheckedIOException e) {
            // The member removed a file during the walk, so it is writing.
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
