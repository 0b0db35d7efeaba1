package dev.quoin.server.assemble;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Saves space by sharing jars between quoinctl and the node. If both have an identical jar, quoinctl's copy is replaced
 * with a symbolic link.
 */
record SharedJars(Path dir) {
    void link(Path client) throws IOException {
        try (Stream<Path> files = Files.list(client)) {
            List<Path> jars = files.toList();
            for (Path jar : jars) {
                Path ours = dir.resolve(jar.getFileName());
                if (Files.isRegularFile(ours) && Files.mismatch(jar, ours) < 0) {
                    Files.delete(jar);
                    Files.createSymbolicLink(jar, client.relativize(ours));
                }
            }
        }
    }
}
