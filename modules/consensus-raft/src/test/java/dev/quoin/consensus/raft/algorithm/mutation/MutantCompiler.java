package dev.quoin.consensus.raft.algorithm.mutation;

import dev.quoin.consensus.raft.algorithm.RaftNode;
import dev.quoin.consensus.raft.algorithm.mutation.Mutant.Edit;
import dev.quoin.testkit.planted.SourceCompiler;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Compiles the files of the algorithm that a mutant changes. */
final class MutantCompiler {
    private static final String PACKAGE = "dev/quoin/consensus/raft/algorithm/";
    private static final Path SOURCES = Path.of("src", "main", "java");

    private final SourceCompiler compiler =
            new SourceCompiler(location(RaftNode.class) + File.pathSeparator + location(Nullable.class));

    Map<String, byte[]> compile(Mutant mutant) {
        Map<String, String> sources = new LinkedHashMap<>();
        for (Edit edit : mutant.edits) {
            sources.put(
                    PACKAGE + edit.file(),
                    edit.apply(sources.computeIfAbsent(PACKAGE + edit.file(), MutantCompiler::read)));
        }
        return compiler.compile(sources);
    }

    /** Returns the location from which a class was loaded. */
    private static Path location(Class<?> type) {
        try {
            return Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static String read(String file) {
        try {
            return Files.readString(SOURCES.resolve(file + ".java"));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
