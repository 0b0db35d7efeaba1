package dev.quoin.tests.cluster;

import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An ext4 file system in an image file, which a test can freeze. Only root can mount it. */
final class LoopVolume implements AutoCloseable {
    static final String NOT_ALLOWED = "this user cannot mount a loop device";

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /**
     * A shell script that waits until its stdin closes or 2 minutes have passed, and then thaws the volume. The script
     * keeps a killed test from leaving the file system frozen.
     */
    private static final String THAW_LATER = "timeout 120 cat; mountpoint -q \"$0\" && fsfreeze --unfreeze \"$0\"";

    private final Path directory;
    private @Nullable Process thawer;

    private LoopVolume(Path directory) {
        this.directory = directory;
    }

    /** Mounts a new volume, or returns empty if this user or machine cannot mount one. */
    static Optional<LoopVolume> mount(Path directory, int megabytes) throws IOException {
        Files.createDirectories(directory);
        String image = directory + ".img";
        try (RandomAccessFile file = new RandomAccessFile(image, "rw")) {
            file.setLength((long) megabytes << 20);
        }
        try {
            boolean mounted = run("mkfs.ext4", "-q", "-m", "0", image).exitCode() == 0
                    && run("mount", "-o", "loop", image, directory.toString()).exitCode() == 0;
            return mounted ? Optional.of(new LoopVolume(directory)) : Optional.empty();
        } catch (UncheckedIOException e) {
            // mkfs.ext4 or mount is not installed.
            return Optional.empty();
        }
    }

    Path directory() {
        return directory;
    }

    /** Blocks every write and sync on the volume until {@link #thaw}. */
    void freeze() throws IOException {
        // Check that the volume is mounted. On a plain directory, fsfreeze would freeze the file system that contains
        // the directory.
        run("mountpoint", "-q", directory.toString()).expectSuccess();
        thawer = new ProcessBuilder("sh", "-c", THAW_LATER, directory.toString()).start();
        run("fsfreeze", "--freeze", directory.toString()).expectSuccess();
    }

    void thaw() throws IOException {
        Process waiting = thawer;
        thawer = null;
        if (waiting != null) {
            waiting.getOutputStream().close();
            waiting.onExit().join();
        }
    }

    @Override
    public void close() throws IOException {
        thaw();
        run("umount", directory.toString()).expectSuccess();
    }

    private static CommandResult run(String... words) {
        return new Command(List.of(words)).run("", TIMEOUT);
    }
}
