package dev.quoin.log.folder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.log.SharedLog;
import dev.quoin.api.log.SharedLogContext;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.testkit.crash.CrashExplorer;
import dev.quoin.testkit.crash.Workload;
import dev.quoin.testkit.host.SimHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderCreationTest {
    /** The operator, or a member that crashed, may have created the directory without a sync. */
    @Test
    void openSyncsTheNamesOfAnExistingDirectory(@TempDir Path directory) throws Exception {
        Path root = Files.createDirectory(directory.resolve("disk"));
        new CrashExplorer(root, (copy, acknowledged) -> {
                    if (acknowledged > 0) {
                        assertThat(copy.resolve("parent/log")).isDirectory();
                    }
                })
                .run(Opener.class, List.of(root + "/parent/log"));
    }

    static final class Opener {
        private Opener() {}

        public static void main(String[] arguments) {
            Workload.run(workload -> {
                Files.createDirectories(Path.of(arguments[0]));
                FolderLogProvider provider = new FolderLogProvider();
                try (SharedLog _ = provider.open(
                        provider.configSpec().read(Map.of("path", arguments[0])),
                        new SharedLogContext(SimHost.alone(1), new MemberIdentity(1, 2)))) {
                    workload.returned(1);
                }
            });
        }
    }
}
