package dev.quoin.tests.released;

import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Creates a linked copy of the built distribution and adds the etcd v2 API plugin. */
final class WithV2 {
    private static final Path V2 = Path.of("../../modules/transport-v2/target/plugin/v2");

    private WithV2() {}

    static ServerProgram in(Path home) throws IOException {
        Path built = ServerProgram.underTest().executable().getParent().getParent();
        Files.createDirectories(home.resolve("bin"));
        Files.createDirectory(home.resolve("plugins"));
        for (Path script : list(built.resolve("bin"))) {
            Files.copy(script, home.resolve("bin").resolve(script.getFileName()));
        }
        for (Path plugin : list(built.resolve("plugins"))) {
            Files.createSymbolicLink(home.resolve("plugins").resolve(plugin.getFileName()), plugin);
        }
        Files.createSymbolicLink(home.resolve("lib"), built.resolve("lib"));
        Files.createSymbolicLink(home.resolve("plugins/v2"), V2.toAbsolutePath().normalize());
        return new ServerProgram(ServerProgram.Kind.QUOIN, home.resolve("bin/quoin"));
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }
}
