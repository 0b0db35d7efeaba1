package dev.quoin.benchmarks.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestoreSettingsTest {
    @TempDir
    Path directory;

    private Path write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private ServerSpec server(String flags) throws IOException {
        return new ServerSpec("a", write("bin/quoin", ""), List.of(flags.split(" ")), false);
    }

    @Test
    void restoreGetsFlagsAndDirectoryOfServer() throws Exception {
        Path restorer = write("bin/quoinutl", "#!/bin/sh\necho \"$* in $(pwd -P)\"\n");
        assertThat(restorer.toFile().setExecutable(true)).isTrue();
        ServerSpec server = server("--backend my --my-switch --my-level -1 --log-level warn -consensus=raft");
        try (ServerHome home = new ServerHome(server, directory, 1)) {
            new SnapshotFile(directory.resolve("backup.db")).restore(home, 0, _ -> {}, () -> {});
            assertThat(home.directory().resolve("restore.log"))
                    .content()
                    .contains(" --bump-revision=0 ")
                    .contains(" --backend=my --my-switch --my-level=-1 --consensus=raft in "
                            + home.directory().toRealPath());
        }
    }

    @Test
    void raftReplacesOnlyDefaultSharedLog() throws IOException {
        ServerSpec server = server("--backend=lmdb");
        assertThat(server.withLocalLog()).isEqualTo(server);
        write("lib/defaults", "consensus=raft\n");
        assertThat(server.withLocalLog()).isEqualTo(server);
        write("lib/defaults", "consensus=shared-log\nlog=postgres\n");
        assertThatThrownBy(server::withLocalLog).hasMessageContaining("full server archive");
        write("plugins/raft/raft.jar", "");
        assertThat(server.withLocalLog().flags()).containsExactly("--backend=lmdb", "--consensus=raft");
        assertThat(server("--consensus=my").withLocalLog().flags()).containsExactly("--consensus=my");
    }
}
