package dev.quoin.tests.harness;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds third-party programs for tests. If a program is missing, its tests are normally skipped. However, if the
 * variable {@code QUOIN_REQUIRED_PROGRAMS} lists the missing program, its tests fail. CI lists every program that it
 * installs, so that no test is skipped by accident.
 */
public final class Programs {
    private static final String REQUIRED = "QUOIN_REQUIRED_PROGRAMS";

    private Programs() {}

    /** Searches {@code PATH} for a program. */
    public static Optional<Path> onPath(String name) {
        return failIfRequired(
                name,
                Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                        .map(directory -> Path.of(directory, name))
                        .filter(Files::isExecutable)
                        .findFirst());
    }

    /**
     * Returns the result of a search for a program.
     *
     * @throws IllegalStateException if the program is required and was not found
     */
    public static <T> Optional<T> failIfRequired(String name, Optional<T> found) {
        List<String> required =
                List.of(System.getenv().getOrDefault(REQUIRED, "").split(" "));
        if (found.isEmpty() && required.contains(name)) {
            throw new IllegalStateException(name + " is missing, but " + REQUIRED + " lists it");
        }
        return found;
    }
}
