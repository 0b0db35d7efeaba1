package dev.quoin.tests.compat.mixed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.compat.move.History;
import dev.quoin.tests.compat.move.Observed;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Peer;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the transactions that change a key several times, which only an etcd member accepts from a client. */
@Tag("gate")
class RepeatedChangesIT {
    @TempDir
    Path folder;

    @Test
    void quoinMemberAppliesThemAsEtcdDoes() {
        assumeTrue(Peer.find().isPresent(), Peer.missing());
        try (MixedCluster cluster = new MixedCluster(folder, Peer.require().server())) {
            cluster.bootstrap("e1", "q1");
            try (ApiClient etcd = cluster.members().client("e1");
                    ApiClient quoin = cluster.members().client("q1")) {
                new History(etcd, 3, true).make(200);
                cluster.members().assertSameHash();
                assertThat(Observed.of(quoin)).containsExactlyElementsOf(Observed.of(etcd));
            }
        }
    }
}
