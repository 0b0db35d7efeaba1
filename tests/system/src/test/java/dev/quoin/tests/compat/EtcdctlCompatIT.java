package dev.quoin.tests.compat;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the same etcdctl commands against etcd and then against the server under test, on the same ports. Output and
 * exit codes must match, including cluster and member IDs.
 */
@Tag("gate")
class EtcdctlCompatIT {

    @TempDir
    Path folder;

    @Test
    void etcdctlSeesNoDifference() throws IOException {
        assumeTrue(Peer.find().isPresent(), Peer.missing());
        ServerProgram underTest = ServerProgram.underTest();
        new EtcdctlComparison(folder).requireSame(underTest, underTest.isQuoin() ? "quoin" : "etcd-under-test");
    }
}
