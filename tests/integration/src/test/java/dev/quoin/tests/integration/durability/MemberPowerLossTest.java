package dev.quoin.tests.integration.durability;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.embedded.QuoinServer;
import dev.quoin.testkit.crash.CrashExplorer;
import dev.quoin.testkit.crash.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Cuts the power at every step of a real member's start. Another member must start on the files that remain. */
@Tag("full")
@Tag("gate")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MemberPowerLossTest {
    /** A running member writes its commit index without a sync. The verifiers check the entries. */
    private static final String LOG_TAIL = "content of .*\\.log";

    /** Only diagnose reads these files. Nothing waits for them, and the verifier starts on each of their states. */
    private static final String EVIDENCE = "(name|content) of .*/member/(process|costs)";

    private Path outside;
    private Path root;

    @BeforeEach
    void createDisk(@TempDir Path directory) throws IOException {
        outside = directory.toRealPath();
        root = Files.createDirectory(outside.resolve("disk"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--backend=rocksdb", "--backend=lmdb --wal-dir=@/volume/log --auto-tls"})
    void firstStartKeepsAcknowledgedWrite(String flags) throws Exception {
        explore("parent/data", flags, 2);
    }

    @Test
    void encryptionOfAnExistingStoreKeepsTheData() throws Exception {
        Path keys = Files.writeString(outside.resolve("keys"), "a " + "A".repeat(43) + "=\n");
        // A restored member has its data only in the store, so the log cannot make up for a lost store.
        RealFiles.createMember(outside.resolve("source"), List.of());
        utl("snapshot save @/snapshot --data-dir=@/source");
        utl("snapshot restore @/snapshot --data-dir=@/disk/data --backend=lmdb");

        explore("data", "--backend=lmdb --encryption-key-file=" + keys, 0);

        assertThat(root.resolve("data/member/store/2/sealed")).isDirectory();
    }

    @Test
    void importAtStartupKeepsEtcdsData() throws Exception {
        RealFiles.createMember(outside.resolve("source"), List.of());
        utl("export --data-dir=@/source --to-etcd=@/disk/data");

        explore("data", "--backend=lmdb --import-etcd-data", 0);

        assertThat(root.resolve("data/member/snap/imported-1/db")).isRegularFile();
    }

    @Test
    void backupCanBeRestoredOnceItIsReported() throws Exception {
        List<String> content = RealFiles.createBusyMember(outside.resolve("data"));
        CrashExplorer.Verifier restores = (copy, acknowledged) -> {
            if (acknowledged > 0) {
                RealFiles.utl(RealFiles.words(
                        "backup restore --backup-url=file://@/archive --data-dir=@/data --bump-revision=0", copy));
                assertThat(RealFiles.read(copy.resolve("data"), List.of())).isEqualTo(content);
            }
        };
        // Uploads never pause, so there is no moment at which all files must be durable.
        new CrashExplorer(root, restores).run(BackedUpMember.class, List.of(outside.toString()));
    }

    private void utl(String line) {
        RealFiles.utl(RealFiles.words(line, outside));
    }

    /** Explores a {@link Member}, whose directory must have the value from the given step on. */
    private void explore(String dataDir, String flags, int hasValueFrom) throws Exception {
        CrashExplorer.Verifier starts = (copy, acknowledged) -> {
            List<String> values = RealFiles.read(copy.resolve(dataDir), RealFiles.words(flags, copy));
            if (acknowledged >= hasValueFrom) {
                assertThat(values).containsExactly(RealFiles.VALUE);
            }
        };
        RealFiles.explorer(root, starts, LOG_TAIL, EVIDENCE)
                .run(Member.class, List.of(root.toString(), dataDir, flags));
    }

    /** Starts a member in step 1, and writes the value in step 2. */
    static final class Member {
        private Member() {}

        public static void main(String[] arguments) {
            Workload.run(workload -> {
                Path root = Path.of(arguments[0]);
                workload.begin("the start");
                try (QuoinServer member =
                        RealFiles.start(root.resolve(arguments[1]), RealFiles.words(arguments[2], root))) {
                    workload.returned(1);
                    workload.begin("a put");
                    RealFiles.put(member);
                    workload.returned(2);
                    workload.begin("the shutdown");
                    workload.skipCrashes();
                }
                workload.returned(2);
            });
        }
    }

    /** Runs a member of which only the archive is observed. */
    static final class BackedUpMember {
        private BackedUpMember() {}

        public static void main(String[] arguments) {
            Workload.run(workload -> {
                Path outside = Path.of(arguments[0]);
                workload.begin("the backup");
                workload.skipCrashes();
                try (QuoinServer _ =
                        RealFiles.startAndBackUp(outside.resolve("data"), outside.resolve("disk/archive"))) {
                    workload.returned(1);
                    workload.skipCrashes();
                }
            });
        }
    }
}
