package dev.quoin.tests.torture.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The wall clock of one process, shifted by libfaketime. As with a real clock step, the monotonic clock is unaffected.
 */
public final class WallClock {
    private final Path offsetFile;

    /** Creates a correct clock. The process reads the offset from the file once per second. */
    public WallClock(Path offsetFile) {
        this.offsetFile = offsetFile;
        setOffset(0);
    }

    /** Returns the library to preload, if it is installed. */
    public static Optional<Path> library() {
        return Stream.of("lib/x86_64-linux-gnu", "lib/aarch64-linux-gnu", "lib64", "lib", "local/lib")
                .map(directory -> Path.of("/usr", directory, "faketime/libfaketimeMT.so.1"))
                .filter(Files::exists)
                .findFirst();
    }

    /** Returns the variables that make the library use this clock. */
    public Map<String, String> environment() {
        return Map.of(
                "FAKETIME_TIMESTAMP_FILE", offsetFile.toString(),
                "FAKETIME_CACHE_DURATION", "1",
                "FAKETIME_DONT_FAKE_MONOTONIC", "1",
                // With this workaround enabled, the JVM's timed waits return at once.
                "FAKETIME_FORCE_MONOTONIC_FIX", "0",
                "FAKETIME_DISABLE_SHM", "1",
                "NO_FAKE_STAT", "1");
    }

    /** Sets the difference from the real time. */
    public void setOffset(long seconds) {
        try {
            Path next = Files.writeString(Path.of(offsetFile + ".new"), (seconds < 0 ? "" : "+") + seconds + "\n");
            Files.move(next, offsetFile, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
