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
    /** System property and environment variable that name their directory. */
    public static final String LOCATION = "QUOIN_RAFT_CORPORA";

    private Corpora() {}

    /** Returns the directory that {@link #LOCATION} names, or nothing if it is not set. */
    public static Optional<Path> directory() {
        return Optional.ofNullable(System.getProperty(LOCATION, System.getenv(LOCATION)))
                .filter(location -> !location.isEmpty())
                .map(Path::of);
    }

    /** Returns the files of one kind. */
    public static List<Path> files(Path directory, String kind) {
        try (Stream<Path> files = Files.list(directory.resolve(kind))) {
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
