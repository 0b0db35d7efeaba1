package dev.quoin.server.assemble;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Replaces quoinctl's jars with symbolic links to identical jars of the node, to save space. */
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
