package dev.quoin.tests.robustness.disk;

import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A tmpfs file system of a given size. Only root can mount it. */
final class SmallDisk implements AutoCloseable {
    static final String NOT_ALLOWED = "this user may not mount a file system";

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Path directory;

    private SmallDisk(Path directory) {
        this.directory = directory;
    }

    /** Mounts a new file system, or returns empty if this user cannot mount one. */
    static Optional<SmallDisk> mount(Path directory, int megabytes) {
        try {
            Files.createDirectories(directory);
            CommandResult result =
                    run("mount", "-t", "tmpfs", "-o", "size=" + megabytes + "m", "tmpfs", directory.toString());
            return result.exitCode() == 0 ? Optional.of(new SmallDisk(directory)) : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (UncheckedIOException e) {
            // There is no mount command.
            return Optional.empty();
        }
    }

    Path directory() {
        return directory;
    }

    /** Uses up the given space with a filler file. */
    void take(int megabytes) {
        try (OutputStream file = Files.newOutputStream(filler())) {
            file.write(new byte[megabytes << 20]);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Uses up all remaining space. */
    void takeAll() {
        byte[] block = new byte[4096];
        try (OutputStream file =
                Files.newOutputStream(filler(), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            while (Files.getFileStore(directory).getUsableSpace() > 0) {
                file.write(block);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Uses up all space except the given number of bytes. */
    void leave(long bytes) {
        String taken = Long.toString(directory.toFile().getUsableSpace() - bytes);
        run("fallocate", "-l", taken, filler().toString()).expectSuccess();
    }

    /** Deletes the filler file. */
    void free() {
        try {
            Files.delete(filler());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void makeReadOnly() {
        run("mount", "-o", "remount,ro", directory.toString()).expectSuccess();
    }

    void makeWritable() {
        run("mount", "-o", "remount,rw", directory.toString()).expectSuccess();
    }

    private Path filler() {
        return directory.resolve("somebody-elses");
    }

    private static CommandResult run(String... words) {
        return new Command(List.of(words)).run("", TIMEOUT);
    }

    @Override
    public void close() {
        run("umount", directory.toString()).expectSuccess();
    }
}
