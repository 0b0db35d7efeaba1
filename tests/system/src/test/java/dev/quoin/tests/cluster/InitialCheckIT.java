package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.tests.harness.Node;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that {@code InitialCorruptCheck} rejects a member with divergent data, logs the reason, and accepts a
 * consistent member. The test changes a stored value, because the checksum of the applied entries would reveal another
 * history before the check.
 */
class InitialCheckIT {
    @TempDir
    Path directory;

    @Test
    void memberWithDivergentDataDoesNotStart() throws IOException {
        try (Members members = Members.start(directory, 3)) {
            Member altered = members.get(2);
            long revision = RepairIT.putCanary(members);
            altered.stop();
            Path sound = altered.spec().dataDir();
            RepairIT.changeCanary(altered);
            altered.spec().flag("--feature-gates", "InitialCorruptCheck=true");

            altered.launch();
            Node node = altered.node();
            node.awaitEnd();
            assertThat(node.exitCode()).isNotZero();
            assertThat(node.log().soFar())
                    .anyMatch(line -> line.contains("found different hash values from remote peer"))
                    .anyMatch(line -> line.contains("found data inconsistency with peers"))
                    .noneMatch(line -> line.contains("ready to serve client requests"));

            altered.spec().flag("--data-dir", sound.toString());
            altered.start();
            assertThat(altered.node().log().soFar())
                    .anyMatch(line -> line.contains("initial corruption checking passed; no corruption"));
            members.requireEqualHashes(revision);
        }
    }
}
