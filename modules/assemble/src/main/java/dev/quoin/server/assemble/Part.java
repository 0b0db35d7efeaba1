package dev.quoin.server.assemble;

import dev.quoin.server.plugin.FoundProvider;
import dev.quoin.server.plugin.Kind;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * An optional part of a distribution: one plugin directory or jar in {@code plugins/}.
 *
 * @param dir its file name in the new distribution
 * @param provides the providers that it contains
 */
record Part(Path path, String dir, List<FoundProvider> provides) {
    Part(Path path, List<FoundProvider> provides) {
        this(path, path.getFileName().toString(), provides);
    }

    /** Returns the names that select this part, for example {@code backend-lmdb}. */
    List<String> names() {
        return provides.stream()
                .map(found -> found.kind().flag() + "-" + found.name())
                .toList();
    }

    /** Returns the names of its providers of the given kind. */
    Stream<String> provided(Kind kind) {
        return provides.stream().filter(found -> found.kind() == kind).map(FoundProvider::name);
    }
}
