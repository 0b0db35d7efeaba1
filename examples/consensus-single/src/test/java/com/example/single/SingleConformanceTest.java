package com.example.single;

import static dev.quoin.testkit.consensus.EngineCases.startedAlone;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.consensus.ConsensusProvider;
import dev.quoin.api.host.DiskFile;
import dev.quoin.testkit.consensus.ConsensusConformance;
import dev.quoin.testkit.consensus.SimCluster;
import dev.quoin.testkit.consensus.SimMember;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

/** Runs the kit for one member. If your engine replicates its log, also extend {@code ClusterConformance}. */
class SingleConformanceTest extends ConsensusConformance {
    @Override
    protected ConsensusProvider provider() {
        return new SingleProvider();
    }

    @Test
    void refusesSeveralMembers() {
        assertThatThrownBy(() -> started(1, 3)).hasMessageContaining("exactly one member");
    }

    @Test
    void refusesDamageBeforeLastRecord() throws IOException {
        SimCluster cluster = single(1);
        SimMember member = startedAlone(cluster);
        cluster.proposeAndAwait(member, "a".repeat(1000));
        cluster.proposeAndAwait(member, "b");
        member.stop();
        try (DiskFile file = member.host().disk().open(SimMember.DIRECTORY.resolve("entries"))) {
            file.write(ByteBuffer.allocate(1), file.size() / 2);
        }
        assertThatThrownBy(member::open).hasMessageContaining("is damaged at byte");
    }
}
