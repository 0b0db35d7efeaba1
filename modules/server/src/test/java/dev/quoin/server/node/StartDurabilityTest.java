package dev.quoin.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.api.support.Fsync;
import dev.quoin.core.cluster.InitialMembers;
import dev.quoin.core.snapshot.BackendHome;
import dev.quoin.node.Node;
import dev.quoin.node.start.BootstrapPlan;
import dev.quoin.server.config.NodeKeys;
import dev.quoin.server.config.NodeOptions;
import dev.quoin.server.config.Settings;
import dev.quoin.server.data.EtcdGuardFile;
import dev.quoin.server.data.StoreHome;
import dev.quoin.testkit.crash.CrashExplorer;
import dev.quoin.testkit.crash.DirectoryImage;
import dev.quoin.testkit.crash.Workload;
import dev.quoin.testkit.storage.memory.MemoryBackendProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the files and marks that a start leaves in the data directory are durable before the member runs. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class StartDurabilityTest {
    /** The lock file is created again. The next start repeats the deletion of a replaced store. */
    private static final String DISPOSABLE = "name of .*/lock|deletion of .*/store/[0-9]+(\\.complete)?";

    private Path root;

    @BeforeEach
    void createDisk(@TempDir Path directory) throws IOException {
        root = Files.createDirectory(directory.resolve("disk")).toRealPath();
    }

    @Test
    void marksAreDurable() throws Exception {
        new CrashExplorer(root, (copy, acknowledged) -> {})
                .requiringSyncs(DISPOSABLE)
                .run(Marks.class, List.of(root.toString()));

        assertThat(root.resolve("data/member/forced")).isNotEmptyFile();
        assertThat(root.resolve("data/member/last-command")).doesNotExist();
    }

    /** A name that exists is not necessarily durable: its creator may have ended before the sync. */
    @Test
    void startSyncsWhatAFailedStartHasLeft() throws Exception {
        // The log syncs the guard file's directory, and etcd cannot read an empty guard file either.
        new CrashExplorer(root, (copy, acknowledged) -> {})
                .requiringSyncs(DISPOSABLE, ".* of .*/quoin\\.wal")
                .run(FailedStarts.class, List.of(root.toString()));
    }

    private static NodeOptions options(String... flags) {
        return NodeOptions.of(settings(flags).node());
    }

    private static Settings settings(String... flags) {
        return Settings.read(List.of(flags), Map.of(), NodeKeys.spec(), List.of());
    }

    private static MemberHome open(NodeOptions options) {
        InitialMembers founders = new InitialMembers(options.joining().cluster().texts(), "token");
        return MemberHome.open(options, founders, () -> BootstrapPlan.founder(founders.identity("default"), founders));
    }

    private static StoreHome stores(MemberHome home) {
        StorageBackendProvider memory = new MemoryBackendProvider();
        return new StoreHome(
                home.directory().store(),
                dir -> memory.open(memory.configSpec().read(Map.of()), new StorageBackendContext(dir, Node.tables())));
    }

    static final class Marks {
        private Marks() {}

        public static void main(String[] arguments) {
            Workload.run(workload -> {
                Path data = Path.of(arguments[0], "data");
                try (MemberHome home = open(options("--data-dir=" + data))) {
                    workload.returned(0);
                    workload.begin("the identity");
                    home.directory().record(home.directory().identity().orElseThrow());
                    workload.returned(0);
                    workload.begin("the mark of a diverged store");
                    stores(home).setDiverged(true);
                    workload.returned(0);
                    workload.begin("the mark of a member that joins a restore");
                    home.directory().recordJoinsRestore(true);
                    workload.returned(0);
                }
                Fsync.directory(
                        Files.createFile(data.resolve("member/last-command")).resolveSibling(""));
                workload.begin("the first use of a log directory that the operator has created");
                EtcdGuardFile.place(Files.createDirectory(data.resolveSibling("log")));
                workload.returned(0);
                workload.begin("a forced start");
                NodeOptions forced = options("--data-dir=" + data, "--force-new-cluster");
                open(forced).close();
                workload.returned(0);
                // Without a bump, no provider is used.
                Settings noBump = settings("--" + ForcedBump.KEY + "=0");
                new ForcedStart(forced, new ForcedBump(forced, noBump, null)).beforeNewIdentity();
                workload.returned(0);
            });
        }
    }

    /** Fails each sync of a first start and a store replacement in turn, and starts again. */
    static final class FailedStarts {
        private FailedStarts() {}

        public static void main(String[] arguments) {
            Workload.run(workload -> {
                boolean failed = true;
                for (int syncs = 0; failed; syncs++) {
                    Path machine = Path.of(arguments[0], "machine");
                    workload.skipCrashes();
                    DirectoryImage.remove(machine);
                    Files.createDirectory(machine);
                    Fsync.ancestors(machine);
                    NodeOptions options = options("--data-dir=" + machine + "/parent/data");
                    workload.begin("a start after a failure of sync " + syncs);
                    workload.skipCrashes();
                    workload.injectOnce(Workload.Fault.SYNC_ERROR, syncs);
                    failed = catchThrowable(() -> start(options, true)) != null;
                    assertThat(failed || syncs > 10)
                            .as("a start needs more syncs")
                            .isTrue();
                    workload.inject(Workload.Fault.NONE, 0);
                    start(options, false);
                    workload.returned(0);
                }
            });
        }

        private static void start(NodeOptions options, boolean replacesStore) {
            try (MemberHome home = open(options)) {
                StoreHome stores = stores(home);
                stores.open().close();
                if (replacesStore) {
                    BackendHome.Staged staged = stores.stage();
                    staged.backend().close();
                    staged.promote();
                }
            }
        }
    }
}
