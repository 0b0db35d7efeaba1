package dev.quoin.server.assemble;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.server.auth.NoAuthProvider;
import dev.quoin.server.plugin.FoundProvider;
import dev.quoin.server.plugin.Kind;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class PartSetTest {
    @Test
    void addedCopyReplacesBundledPart() {
        Part backend = part("plugins/lmdb", Kind.BACKEND);
        Part consensus = part("plugins/raft", Kind.CONSENSUS);
        Part bundled = part("plugins/grpcjava", Kind.TRANSPORT);
        Part copy = part("copies/grpcjava", Kind.TRANSPORT);
        assertThat(PartSet.choose(
                                Recipe.ofFlags(List.of("all"), List.of("copy")),
                                List.of(backend, consensus, bundled),
                                List.of(copy))
                        .parts())
                .containsExactly(backend, consensus, copy);
    }

    private static Part part(String directory, Kind kind) {
        Path path = Path.of(directory);
        String name = path.getFileName().toString();
        return new Part(path, List.of(new FoundProvider(kind, new NoAuthProvider(), name, "-", "-", path)));
    }
}
