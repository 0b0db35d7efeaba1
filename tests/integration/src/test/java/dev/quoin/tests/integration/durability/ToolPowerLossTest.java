package dev.quoin.tests.integration.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.ctl.Main;
import dev.quoin.embedded.QuoinServer;
import dev.quoin.server.data.DataDirectory;
import dev.quoin.testkit.crash.CrashExplorer;
import dev.quoin.testkit.crash.DirectoryImage;
import dev.quoin.testkit.crash.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Cuts the power at every step of the tools that write files. The result must be complete after the tool has returned,
 * and must never look complete before it is. The source has history generations, and
 * {@code -Dquoin.durability.backend=…} selects its backend.
 */
@Tag("full")
@Tag("gate")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ToolPowerLossTest {
    @TempDir
    static Path sources;

    /** The value and the history of the source. */
    private static List<String> content;

    private Path root;

    @BeforeAll
    @Timeout(120)
    static void createSources() throws Exception {
        content = RealFiles.createBusyMember(sources.resolve("member"));
        RealFiles.startAndBackUp(sources.resolve("member"), sources.resolve("archive"))
                .close();
        RealFiles.utl(RealFiles.words("snapshot save @/snapshot --data-dir=@/member", sources));
        RealFiles.utl(RealFiles.words("export --data-dir=@/member --to-etcd=@/etcd", sources));
    }

    @BeforeEach
    void createDisk(@TempDir Path directory) throws IOException {
        root = Files.createDirectory(directory.resolve("disk")).toRealPath();
    }

    @ParameterizedTest
    @CsvSource({
        "snapshot restore SOURCES/snapshot --bump-revision=0, --backend=rocksdb, true",
        "snapshot restore SOURCES/snapshot, --backend=lmdb --wal-dir=@/log, false",
        "backup restore --backup-url=file://SOURCES/archive --bump-revision=0, --backend=lmdb, true",
        "import --from-etcd=SOURCES/etcd, --backend=lmdb, true"
    })
    void newMemberIsCompleteOrCannotStart(String command, String flags, boolean keepsHistory) throws Exception {
        List<String> expected = keepsHistory ? content : List.of(RealFiles.VALUE);
        explore(
                command + " --data-dir=@/data " + flags,
                (copy, acknowledged) -> verifyMember(copy, acknowledged, flags, expected));
    }

    @ParameterizedTest(name = "target exists: {0}")
    @ValueSource(booleans = {false, true})
    void migratedMemberIsCompleteOrCannotStart(boolean exists) throws Exception {
        if (exists) {
            Files.createDirectory(root.resolve("data"));
        }
        String target = BusyMember.BACKEND.equals("lmdb") ? "mapdb" : "lmdb";
        explore(
                "migrate --from-dir=SOURCES/member --to-dir=@/data --to-backend=" + target,
                (copy, acknowledged) -> verifyMember(copy, acknowledged, "--backend=" + target, content));
    }

    @Test
    void exportIsCompleteOrAbsent() throws Exception {
        explore("export --data-dir=SOURCES/member --to-etcd=@/data", (copy, acknowledged) -> {
            if (acknowledged > 0 || Files.exists(copy.resolve("data"))) {
                assertThat(RealFiles.read(copy.resolve("data"), List.of("--import-etcd-data")))
                        .isEqualTo(content);
            }
        });
    }

    @Test
    void snapshotOfStoppedMemberIsCompleteOrAbsent() throws Exception {
        explore("snapshot save @/snapshot --data-dir=SOURCES/member", ToolPowerLossTest::verifySnapshot);
    }

    @Test
    void snapshotOfRunningMemberIsCompleteOrAbsent() throws Exception {
        try (QuoinServer member =
                RealFiles.start(sources.resolve("member"), List.of("--backend=" + BusyMember.BACKEND))) {
            explore(
                    "ctl snapshot save @/snapshot --endpoints=" + member.clientUrl(),
                    ToolPowerLossTest::verifySnapshot);
        }
    }

    private void explore(String command, CrashExplorer.Verifier verifier) throws Exception {
        List<String> words = RealFiles.words(command, root).stream()
                .map(word -> word.replace("SOURCES", sources.toString()))
                .toList();
        // A scratch directory that a crash brings back is never read.
        RealFiles.explorer(root, verifier, "(name|deletion) of quoin-scratch[0-9]+")
                .run(Tool.class, words);
    }

    private static void verifyMember(Path copy, long acknowledged, String flags, List<String> expected)
            throws IOException {
        Path data = copy.resolve("data");
        if (acknowledged > 0 || Files.exists(data.resolve("member"))) {
            assertThat(RealFiles.read(data, RealFiles.words(flags, copy))).isEqualTo(expected);
        } else if (!DirectoryImage.read(copy).files().isEmpty()) {
            assertThatThrownBy(() -> DataDirectory.check(data)).hasMessageContaining("unfinished");
        }
    }

    private static void verifySnapshot(Path copy, long acknowledged) {
        if (acknowledged > 0 || Files.exists(copy.resolve("snapshot"))) {
            RealFiles.utl(RealFiles.words("snapshot restore @/snapshot --data-dir=@/data --bump-revision=0", copy));
            assertThat(RealFiles.read(copy.resolve("data"), List.of())).isEqualTo(content);
        }
    }

    /** Runs a command of {@code quoinutl}, or of {@code quoinctl} if the first word is {@code ctl}. */
    static final class Tool {
        private Tool() {}

        public static void main(String[] words) {
            Workload.run(workload -> {
                workload.begin(words[0] + " " + words[1]);
                if (words[0].equals("ctl")) {
                    assertThat(Main.run(Arrays.copyOfRange(words, 1, words.length)))
                            .isZero();
                } else {
                    RealFiles.utl(List.of(words));
                }
                workload.returned(1);
            });
        }
    }
}
