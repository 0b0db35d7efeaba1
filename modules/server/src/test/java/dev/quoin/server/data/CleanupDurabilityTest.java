package dev.quoin.server.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.config.ConfigException;
import dev.quoin.testkit.crash.CrashExplorer;
import dev.quoin.testkit.crash.DirectoryImage;
import dev.quoin.testkit.crash.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Cuts the power while a repair or a repeated restore removes a member's files, with text files in place of data. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CleanupDurabilityTest {
    private static final List<String> FILES =
            List.of("data/member/identity", "data/member/store/1/rows", "log/1.log", "log/2.log");
    private static final int MARKED = 1;
    private static final int MOVED = 2;

    private Path root;

    @BeforeEach
    void createDisk(@TempDir Path directory) throws IOException {
        root = Files.createDirectory(directory.resolve("disk")).toRealPath();
    }

    @Test
    void repairLeavesMarkedOrEmptyDirectoryAndLosesNoFile() throws Exception {
        for (String name : FILES) {
            Files.createDirectories(root.resolve(name).resolveSibling(""));
            Files.writeString(root.resolve(name), name);
        }

        new CrashExplorer(root, CleanupDurabilityTest::verifyRepair)
                .requiringSyncs()
                .run(Repair.class, List.of(root.toString()));
    }

    private static void verifyRepair(Path copy, long acknowledged) throws IOException {
        assertThat(DirectoryImage.read(copy).files().values())
                .map(content -> new String(content, UTF_8))
                .containsAll(FILES);
        if (!Files.exists(copy.resolve("data/member"))) {
            assertThat(FILES).noneMatch(name -> Files.exists(copy.resolve(name)));
        } else if (acknowledged >= MARKED) {
            assertThat(acknowledged).isLessThan(MOVED);
            assertThat(damaged(copy).markedReason()).isNotNull();
        }
    }

    private static DamagedFiles damaged(Path machine) {
        return new DamagedFiles(machine.resolve("data"), machine.resolve("log"));
    }

    /** If the list of the log's files were gone and the files were not, every later restore would refuse to run. */
    @Test
    void repeatedRestoreSyncsBetweenDeletingTheLogAndItsList() throws Exception {
        UnfinishedMember interrupted = begin(root);
        Files.writeString(interrupted.log().resolve("1.log"), "entries");
        interrupted.publishLog();
        Path disk = root.resolveSibling("after-kill");
        // A copy has no lock, as after a kill.
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.toList()) {
                Path copy = Files.copy(file, disk.resolve(root.relativize(file)));
                Files.setLastModifiedTime(copy, Files.getLastModifiedTime(file));
            }
        }
        interrupted.close();

        new CrashExplorer(disk, (copy, acknowledged) -> {}).run(Restore.class, List.of(disk.toString()));

        assertThat(disk.resolve("data/.unfinished/log-files")).exists();
        assertThat(disk.resolve("log/1.log")).doesNotExist();
    }

    private static UnfinishedMember begin(Path machine) {
        return UnfinishedMember.begin(
                machine.resolve("data"),
                machine.resolve("log"),
                (flag, dir) -> new ConfigException(flag + " is not empty"));
    }

    static final class Repair {
        private Repair() {}

        public static void main(String[] arguments) {
            Workload.run(workload -> {
                DamagedFiles files = damaged(Path.of(arguments[0]));
                workload.begin("the mark");
                files.mark("a wrong checksum");
                workload.returned(MARKED);
                workload.begin("the move");
                files.moveAside("a wrong checksum");
                workload.returned(MOVED);
            });
        }
    }

    /** Repeats a restore, and ends at its first sync. */
    static final class Restore {
        private Restore() {}

        public static void main(String[] arguments) {
            Workload.run(workload -> {
                workload.begin("the cleanup");
                workload.inject(Workload.Fault.KILL, 0);
                begin(Path.of(arguments[0])).close();
            });
        }
    }
}
