package dev.quoin.server.utl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.server.data.UnfinishedMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Root's tools leave files that the service's user can open. */
class NewFileOwnerTest {
    @TempDir
    Path parent;

    @BeforeEach
    void giveParentToAnotherUser() throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "requires root");
        Files.setAttribute(parent, "unix:uid", 12_345);
    }

    @ParameterizedTest
    @CsvSource({".,member/wal", "a/data,b/wal", "data,."})
    void restoredMemberGetsOwnerOfParent(String dataDir, String walDir) throws IOException {
        try (UnfinishedMember member =
                UnfinishedMember.begin(parent.resolve(dataDir), parent.resolve(walDir), NewDirectory::notEmpty)) {
            Files.createDirectories(member.path().resolve("member/store"));
            Files.createFile(Files.createDirectories(member.log()).resolve("segment"));
            member.finish();
        }
        assertOneOwner();
    }

    @ParameterizedTest
    @ValueSource(strings = {".", "new", "a/b/new"})
    void exportedDirectoryGetsOwnerOfParent(String target) throws IOException {
        try (NewDirectory fresh = NewDirectory.at("--to-etcd", parent.resolve(target))) {
            Files.createFile(fresh.path().resolve("file"));
            fresh.finish();
        }
        assertOneOwner();
    }

    private void assertOneOwner() throws IOException {
        try (Stream<Path> files = Files.walk(parent)) {
            for (Path file : files.toList()) {
                assertThat(Files.getOwner(file)).as(file.toString()).isEqualTo(Files.getOwner(parent));
            }
        }
    }
}
