package dev.quoin.tests.harness.postgres;

import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.Programs;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A PostgreSQL installation.
 *
 * <p>It is taken from {@code -Dquoin.postgres} if set, and otherwise from {@code PATH} or the standard locations of
 * Linux packages.
 *
 * @param bin the directory that contains the executables
 */
public record PostgresPrograms(Path bin) {
    private static final String PROPERTY = "quoin.postgres";
    private static final List<String> NEEDED = List.of("initdb", "postgres", "pg_ctl", "pg_basebackup");
    private static final List<Path> PACKAGES = List.of(Path.of("/usr/lib/postgresql"), Path.of("/usr/lib64/pgsql"));

    /** Returns the installation, if this machine has one. */
    public static Optional<PostgresPrograms> find() {
        return Programs.failIfRequired("postgres", search());
    }

    private static Optional<PostgresPrograms> search() {
        String named = System.getProperty(PROPERTY, "");
        if (!named.isEmpty()) {
            return complete(Path.of(named));
        }
        String path = System.getenv().getOrDefault("PATH", "");
        Stream<Path> folders = Stream.of(path.split(File.pathSeparator)).map(Path::of);
        return Stream.concat(folders, installed())
                .map(PostgresPrograms::complete)
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** Returns the reason to give when a test is skipped because PostgreSQL is missing. */
    public static String missing() {
        return "PostgreSQL was not found: install it, or set -D" + PROPERTY + " to the directory that contains "
                + String.join(", ", NEEDED);
    }

    /**
     * Runs SQL with psql, and returns one line for each row.
     *
     * @param connection a libpq connection string
     * @throws AssertionError if the SQL fails, or takes more than 2 minutes
     */
    public String sql(String connection, String sql) {
        return new Command(List.of(bin.resolve("psql").toString(), "-XAtqw", "-d", connection, "-c", sql))
                .run("", Duration.ofMinutes(2))
                .expectSuccess()
                .text()
                .strip();
    }

    /** Returns the {@code bin} directory of each installed version, newest first. */
    private static Stream<Path> installed() {
        return PACKAGES.stream()
                .filter(Files::isDirectory)
                .flatMap(PostgresPrograms::children)
                .sorted(Comparator.comparingInt(PostgresPrograms::version).reversed())
                .map(version -> version.resolve("bin"));
    }

    private static Stream<Path> children(Path directory) {
        try (Stream<Path> children = Files.list(directory)) {
            return children.toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static int version(Path directory) {
        String digits = directory.getFileName().toString().replaceAll("\\D", "");
        return digits.isEmpty() ? 0 : Integer.parseInt(digits);
    }

    private static Optional<PostgresPrograms> complete(Path bin) {
        Path directory = bin.toAbsolutePath();
        return NEEDED.stream().allMatch(program -> Files.isExecutable(directory.resolve(program)))
                ? Optional.of(new PostgresPrograms(directory))
                : Optional.empty();
    }
}
