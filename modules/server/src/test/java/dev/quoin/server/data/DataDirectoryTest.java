package dev.quoin.server.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.peer.MemberIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DataDirectoryTest {
    private static final MemberFile MEMBER = new MemberFile(new MemberIdentity(1, 2), "rocksdb", "raft", 3);

    @TempDir
    private Path dir;

    @Test
    void newDirectoryIsAccessibleOnlyToOwner() throws IOException {
        Path path = dir.resolve("a/b");
        try (DataDirectory directory = DataDirectory.open(path)) {
            assertThat(directory.identity()).isEmpty();
            assertThat(Files.getPosixFilePermissions(path)).isEqualTo(PosixFilePermissions.fromString("rwx------"));
            assertThat(directory.store()).isDirectory().isEqualTo(path.resolve("member/store"));
            assertThat(directory.log()).isDirectory().isEqualTo(path.resolve("member/wal"));
        }
    }

    @Test
    void identitySurvivesReopen() {
        create();
        try (DataDirectory directory = DataDirectory.open(path())) {
            assertThat(directory.identity()).contains(MEMBER);
        }
    }

    @Test
    void lockIsExclusive() {
        try (DataDirectory held = DataDirectory.open(path())) {
            assertThat(held.identity()).isEmpty();
            assertFails("data directory " + path() + " is in use by another process");
        }
        create();
    }

    @Test
    void recoversFromInterruptedFirstStart() throws IOException {
        Files.createDirectories(path().resolve("member"));
        Files.createFile(path().resolve("member/lock"));
        Files.writeString(path().resolve("member/identity.new"), "quoin-d");
        Files.createDirectory(path().resolve("lost+found"));
        Files.createDirectory(path().resolve("fixtures"));
        create();
    }

    @Test
    void doesNotFoundClusterAboveOrInsideMember() throws IOException {
        create();
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> DataDirectory.requireNoMisplacedMember(dir))
                .withMessageContaining("set --data-dir=" + path() + ",");
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> DataDirectory.requireNoMisplacedMember(path().resolve("member")))
                .withMessageContaining("set --data-dir=" + path() + ",");

        Files.move(path().resolve("member"), path().resolve("member.old"));
        DataDirectory.requireNoMisplacedMember(path());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ".snapshot/hourly/data",
                ".keep",
                "new_member_envs",
                "snapshot.db",
                "member.old/snap/db",
                "member/snap/",
                "member/snap/db/",
                "certs/ca.crt",
                "etcd.conf.yml",
                "lost+found/",
                "wal/",
                "member/wal/lost+found/"
            })
    void toleratesFilesThatAreNotAMember(String found) throws IOException {
        Path file = path().resolve(found);
        Files.createDirectories(found.endsWith("/") ? file : file.getParent());
        if (!found.endsWith("/")) {
            Files.createFile(file);
        }
        try (DataDirectory directory = DataDirectory.open(path())) {
            assertThat(directory.identity()).isEmpty();
        }
        assertThat(file).exists();
    }

    @Test
    void anUnknownMemberDirectoryIsLeftAlone() throws IOException {
        Files.createDirectories(path().resolve("member/wal/somebodys"));
        Files.createFile(path().resolve("member/wal/somebodys/data"));
        assertFails("data directory " + path()
                + " is not empty and is not Quoin's (it has member): choose another --data-dir");
    }

    @Test
    void etcdsDirectoryIsRecognised() throws IOException {
        Files.createFile(Files.createDirectories(path().resolve("member/snap")).resolve("db"));
        assertFails("data directory " + path() + " belongs to etcd (it has member/snap): choose another --data-dir,"
                + " or import its data with quoinutl import --from-etcd, or in place with --import-etcd-data");
    }

    @Test
    void refusesASupersededDirectory() throws IOException {
        Files.createFile(Files.createDirectories(path().resolve("member")).resolve("identity.superseded"));
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> DataDirectory.open(path()))
                .withMessageContaining("holds the data from before a restore");
    }

    @Test
    void createsNoMemberBesideGardenersSidecar() throws IOException {
        Files.createFile(path().resolveSibling("safe_guard"));
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> DataDirectory.open(path()))
                .withMessageContaining("remove that sidecar");
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> UnfinishedMember.begin(path(), null, (flag, _) -> new ConfigException(flag)))
                .withMessageContaining("remove that sidecar");
        assertThat(path()).doesNotExist();

        Files.createFile(Files.createDirectories(path().resolve("member/snap")).resolve("db"));
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> new InPlaceImport(path(), null).check())
                .withMessageContaining("remove that sidecar");
    }

    @Test
    void rejectsEtcdWalDirectory() throws IOException {
        EtcdGuardFile.place(dir);
        EtcdGuardFile.requireNotEtcds("--wal-dir", dir);
        Files.createFile(dir.resolve("0000000000000000-0000000000000000.wal"));
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> EtcdGuardFile.requireNotEtcds("--wal-dir", dir))
                .withMessageStartingWith("--wal-dir " + dir + " belongs to etcd (it has 0000000000000000-")
                .withMessageContaining("quoinutl import --from-etcd");
    }

    @Test
    void guardFileDoesNotCountAsLog() {
        create();
        Path log = path().resolve("member/wal");
        try (DataDirectory directory = DataDirectory.open(path())) {
            EtcdGuardFile.place(directory.log());
            EtcdGuardFile.place(directory.log());
        }
        assertThat(log.resolve("quoin.wal")).exists();
        assertThat(DataDirectory.isInUse(path(), log)).isFalse();
    }

    @Test
    void toleratesExtraFilesInInitializedDirectory() throws IOException {
        create();
        Files.createFile(path().resolve("note.txt"));
        try (DataDirectory directory = DataDirectory.open(path())) {
            assertThat(directory.identity()).contains(MEMBER);
        }
    }

    @Test
    void rejectsRegularFileAsDirectory() throws IOException {
        Files.createFile(path());
        assertFails("cannot access data directory " + path() + ": not a directory");
    }

    @Test
    void aDirectoryThatCannotBeMadeIsNamed() {
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> DataDirectory.open(Path.of("/proc/none/here")))
                .withMessageStartingWith("cannot access data directory /proc/none/here: ");
    }

    @Test
    void neverOverwritesCorruptIdentity() throws IOException {
        create();
        Path identity = path().resolve("member/identity");
        Files.writeString(identity, "quoin-data 1\n");
        try (DataDirectory directory = DataDirectory.open(path())) {
            assertThatExceptionOfType(ConfigException.class)
                    .isThrownBy(directory::identity)
                    .withMessageContaining(identity + " is damaged");
        }
        assertThat(identity).hasContent("quoin-data 1");
    }

    private Path path() {
        return dir.resolve("data");
    }

    private void create() {
        try (DataDirectory directory = DataDirectory.open(path())) {
            directory.record(MEMBER);
        }
    }

    private void assertFails(String message) {
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> DataDirectory.open(path()))
                .withMessage(message);
    }
}
