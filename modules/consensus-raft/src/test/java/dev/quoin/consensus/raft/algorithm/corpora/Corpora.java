package dev.quoin.consensus.raft.algorithm.corpora;

import dev.quoin.consensus.raft.algorithm.RaftNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.ObjIntConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Finds the corpora and runs their files. */
public final class Corpora {
    /**
     * The name of the system property, and of the environment variable, that specifies the directory of the corpora.
     */
    public static final String LOCATION = "QUOIN_RAFT_CORPORA";

    private Corpora() {}

    /** Returns the value of {@link #LOCATION}, or nothing if it is not set. */
    public static Optional<String> location() {
        return Optional.ofNullable(System.getProperty(LOCATION, System.getenv(LOCATION)));
    }

    /**
     * Returns all files of the corpora.
     *
     * @param location the value of {@link #LOCATION}
     * @throws AssertionError if the location does not hold exactly the expected number of files
     */
    public static List<Path> files(String location) {
        return Stream.of(
                        files(location, "interaction", 28),
                        files(location, "quorum", 4),
                        files(location, "confchange", 9))
                .flatMap(List::stream)
                .toList();
    }

    private static List<Path> files(String location, String kind, int expected) {
        Path directory = Path.of(location).resolve(kind).toAbsolutePath();
        List<Path> files = Files.isDirectory(directory) ? list(directory) : List.of();
        if (files.size() != expected) {
            throw new AssertionError("%s is '%s', but %s has %d test files instead of %d"
                    .formatted(LOCATION, location, directory, files.size(), expected));
        }
        return files;
    }

    private static List<Path> list(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(path -> path.toString().endsWith(".txt"))
                    .sorted()
                    .toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /**
     * Runs a file.
     *
     * @throws AssertionError at the first output that differs from the expected one
     */
    public static void run(Path file, ObjIntConsumer<RaftNode> setElectionTimeout) {
        switch (file.getParent().getFileName().toString()) {
            case "interaction" ->
                CorpusFile.run(file, new InteractionCommands(setElectionTimeout)::handle, Expectations::interaction);
            case "quorum" -> CorpusFile.run(file, QuorumCommands::handle, UnaryOperator.identity());
            case "confchange" -> CorpusFile.run(file, new ConfChangeCommands()::handle, Expectations::confChange);
            default -> throw new IllegalArgumentException("no corpus: " + file);
        }
    }
}
