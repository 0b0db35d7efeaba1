package dev.quoin.embedded;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.server.plugin.PluginCatalog;
import dev.quoin.server.utl.Utl;
import dev.quoin.testkit.log.MemoryLogProvider;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests migrating a member's data to another consensus engine and back. */
@Timeout(300)
class OtherEngineTest {
    private static final String[] ON_LOG = {"--consensus=shared-log", "--log=memory-log", "--memory-log-name=moved"};

    private final JsonTestClient client = new JsonTestClient();

    @TempDir
    Path folder;

    @Test
    void engineMigrationPreservesKeysAndRevision() throws Exception {
        write("raft", "1");
        assertThat(migrate("raft", "shared", "shared-log")).contains("its log begins with the state at entry ");
        write("shared", "2", ON_LOG);
        assertThatThrownBy(() -> migrate("shared", "back", "raft"))
                .hasMessageContainingAll("the shared log is not read", "--allow-incomplete");
        migrate("shared", "back", "raft", "--allow-incomplete");
        write("back", "3");
    }

    @Test
    void engineMigrationNeedsTheSeparateLog() throws Exception {
        String walDir = "--wal-dir=" + folder.resolve("wal");
        write("raft", "1", walDir);
        assertThatThrownBy(() -> migrate("raft", "shared", "shared-log"))
                .hasMessageContaining("give the same --wal-dir");
        assertThat(migrate("raft", "shared", "shared-log", walDir)).contains("without --wal-dir");
        write("shared", "2", "--consensus=shared-log", "--log=memory-log", "--memory-log-name=separate");
    }

    @Test
    void engineMigrationRefusesADamagedLog() throws Exception {
        write("raft", "1");
        write("raft", "2");
        try (Stream<Path> files = Files.list(folder.resolve("raft/member/wal"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String content = Files.readString(file, ISO_8859_1);
                Files.writeString(file, content.replaceFirst("\n\1k\22\0011", "\n\1k\22\0019"), ISO_8859_1);
            }
        }
        assertThatThrownBy(() -> migrate("raft", "shared", "shared-log")).hasMessageContaining("--allow-incomplete");
        assertThat(folder.resolve("shared")).doesNotExist();
    }

    /** A running member holds the same lock as a running migration. */
    @Test
    void refusedMigrationLeavesTheCopyOfAnotherAlone() throws Exception {
        Path copying = Files.createDirectories(folder.resolve(".copy.unfinished/member"));
        try (QuoinServer _ =
                QuoinServer.builder().dataFolder(folder.resolve("raft")).start()) {
            assertThatThrownBy(() -> migrate("raft", "copy", "raft")).hasMessageContaining("in use");
        }
        assertThat(copying).exists();
    }

    private void write(String data, String value, String... flags) throws Exception {
        try (QuoinServer server = QuoinServer.builder()
                .dataFolder(folder.resolve(data))
                .plugin(new MemoryLogProvider())
                .flags(flags)
                .start()) {
            int before = Integer.parseInt(value) - 1;
            assertThat(client.get(server.clientUrl(), "k")).isEqualTo(before == 0 ? "" : "" + before);
            String put = "{\"key\":\"" + JsonTestClient.base64("k") + "\",\"value\":\"" + JsonTestClient.base64(value)
                    + "\"}";
            assertThat(client.post(server.clientUrl(), "/v3/kv/put", put).body())
                    .contains("\"revision\":\"" + (before + 2) + "\"");
        }
    }

    private String migrate(String from, String to, String engine, String... flags) {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PluginCatalog plugins = PluginCatalog.ofProgram(getClass().getClassLoader(), List.of(), Map.of());
        Utl.run(
                Stream.concat(
                                Stream.of(
                                        "migrate",
                                        "--from-dir=" + folder.resolve(from),
                                        "--to-dir=" + folder.resolve(to),
                                        "--to-consensus=" + engine),
                                Stream.of(flags))
                        .toList(),
                plugins,
                new PrintStream(said, true, UTF_8));
        return said.toString(UTF_8);
    }
}
