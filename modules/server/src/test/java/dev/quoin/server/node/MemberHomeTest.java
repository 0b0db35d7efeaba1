package dev.quoin.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.core.cluster.InitialMembers;
import dev.quoin.node.start.BootstrapPlan;
import dev.quoin.server.config.NodeKeys;
import dev.quoin.server.config.NodeOptions;
import dev.quoin.server.config.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemberHomeTest {
    @TempDir
    private Path dir;

    @Test
    void keepsTheLastCommandUnlessANewClusterIsForced() throws IOException {
        open(false);
        Path file = createLastCommand();
        open(false);
        assertThat(file).exists();
        open(true);
        assertThat(file).doesNotExist();
    }

    @Test
    void deletesTheLastCommandOfAnEmptiedDirectory() throws IOException {
        Path file = createLastCommand();
        open(false);
        assertThat(file).doesNotExist();
    }

    @Test
    void refusesTheLogOfAnEmptiedDirectory(@TempDir Path log) throws IOException {
        Path segment = Files.createFile(log.resolve("0000000000000001-0000000000000001.log"));
        assertThatThrownBy(() -> open("--wal-dir=" + log)).hasMessageContaining("move the log away");

        Files.delete(segment);
        open("--wal-dir=" + log);
    }

    @Test
    void guardsBothLogDirectories(@TempDir Path log) {
        open("--wal-dir=" + log);

        assertThat(List.of(log.resolve("quoin.wal"), dir.resolve("member/wal/quoin.wal")))
                .allMatch(Files::exists);
    }

    @Test
    void blocksTheDatabasePathOfANewMemberAndOfAnOlderLayout() throws IOException {
        Path database = dir.resolve("member/snap/db");
        open(false);
        assertBlocked(database);

        Files.delete(database);
        Files.delete(database.getParent());
        open(false);
        assertBlocked(database);

        Files.delete(database);
        Files.createSymbolicLink(database, database.getFileName());
        open(false);
        assertBlocked(database);
        assertThat(database.resolveSibling("").toFile().list()).containsExactly("db");
    }

    @Test
    void replacesTheFenceOfAnImport() throws IOException {
        open(false);
        Path database = createDatabase("This member runs Quoin. etcd's outdated files are in imported-1\n");

        open(false);
        open(false);

        assertThat(database.resolveSibling("").toFile().list()).containsExactly("db");
        assertBlocked(database);
    }

    @Test
    void renamesTheDatabaseOfAFailedEtcdStart() throws IOException {
        open(false);
        for (String name : List.of("unused-1", "unused-2")) {
            Path database = createDatabase(name);
            open(false);
            assertBlocked(database);
            assertThat(database.resolveSibling(name)).hasContent(name);
        }
    }

    @Test
    void keepsTheDatabaseOfAnEtcdThatHasItsOwnLog(@TempDir Path log) throws IOException {
        open("--wal-dir=" + log);
        Files.createFile(log.resolve("0000000000000001-0000000000000001.log"));
        Path database = createDatabase("etcd's data");
        Files.createFile(dir.resolve("member/wal/0000000000000000-0000000000000000.wal"));

        open("--wal-dir=" + log);

        assertThat(database).hasContent("etcd's data");
    }

    @Test
    void joinsButDoesNotFoundAboveAnotherMember() throws IOException {
        Files.createFile(
                Files.createDirectories(dir.resolve("default/member/snap")).resolve("db"));

        assertThatThrownBy(() -> open(false)).hasMessageContaining("--data-dir=" + dir.resolve("default"));
        open("--initial-cluster-state=existing");
    }

    @ParameterizedTest
    @ValueSource(strings = {"default", "default.etcd", "m1.quoin"})
    void joinsButDoesNotFoundBelowAnotherMember(String name) {
        open(false);
        Path below = dir.resolve(name);

        assertThatThrownBy(() -> open(below, "--initial-cluster-state=new"))
                .hasMessageContaining("set --data-dir=" + dir + ",");
        open(below, "--initial-cluster-state=existing");
    }

    @Test
    void foundsClusterInAnotherDirectoryBelowAMember() {
        open(false);

        open(dir.resolve("events"), "--initial-cluster-state=new");

        assertThat(dir.resolve("events/member/identity")).exists();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "identity",
                "snap/db",
                "data/snap/db",
                "etcd/data/member/identity",
                "member-0/member/identity",
                "wal/0000000000000000-0000000000000001.log",
                "0000000000000000-0000000000000001.log",
                "0000000000000000-0000000000000000.wal"
            })
    void foundsNoClusterOnTopOfAMembersFiles(String file) throws IOException {
        Files.createDirectories(dir.resolve(file).getParent());
        Files.createFile(dir.resolve(file));

        assertThatThrownBy(() -> open(false)).hasMessageContaining("would start an empty cluster");
    }

    @ParameterizedTest
    @ValueSource(strings = {"certs/identity", "member.old/snap/db", ".snapshot/daily/member/identity"})
    void foundsClusterBesideOtherFiles(String file) throws IOException {
        Files.createDirectories(dir.resolve(file).getParent());
        Files.createFile(dir.resolve(file));

        open(false);

        assertThat(dir.resolve("member/identity")).exists();
    }

    private Path createDatabase(String content) throws IOException {
        Path database = Files.createDirectories(dir.resolve("member/snap")).resolve("db");
        Files.deleteIfExists(database);
        return Files.writeString(database, content);
    }

    private static void assertBlocked(Path database) {
        assertThat(database).isEmptyDirectory();
        assertThatThrownBy(() -> Files.readString(database)).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> Files.writeString(database, "")).isInstanceOf(IOException.class);
    }

    private Path createLastCommand() throws IOException {
        return Files.createFile(Files.createDirectories(dir.resolve("member")).resolve("last-command"));
    }

    private void open(boolean forceNew) {
        open("--force-new-cluster=" + forceNew);
    }

    private void open(String flag) {
        open(dir, flag);
    }

    private static void open(Path dataDir, String flag) {
        List<String> flags = List.of("--data-dir=" + dataDir, flag);
        NodeOptions options = NodeOptions.of(
                Settings.read(flags, Map.of(), NodeKeys.spec(), List.of()).node());
        InitialMembers founders = new InitialMembers(options.joining().cluster().texts(), "token");
        MemberHome.open(options, founders, () -> BootstrapPlan.founder(founders.identity("default"), founders))
                .close();
    }
}
