package com.example.single;

import static dev.quoin.testkit.consensus.EngineCases.startedAlone;
import static org.assertj.core.api.Assertions.assertThatNoException;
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
    void refusesDamageToAnyByte() throws IOException {
        SimMember member = stoppedAfterTwoWrites();
        try (DiskFile file = openLog(member)) {
            for (long position = 0; position < file.size(); position++) {
                invert(file, position);
                assertThatThrownBy(member::open, "byte %d", position).hasMessageContaining("is damaged at byte");
                invert(file, position);
            }
        }
    }

    @Test
    void refusesTruncationAtAnyByte() throws IOException {
        SimMember member = stoppedAfterTwoWrites();
        try (DiskFile file = openLog(member)) {
            for (long size = file.size() - 1; size >= 0; size--) {
                file.setSize(size);
                assertThatThrownBy(member::open, "size %d", size).hasMessageContaining("is damaged at byte");
            }
        }
    }

    @Test
    void ignoresTornWriteAfterSyncedRecords() throws IOException {
        SimMember member = stoppedAfterTwoWrites();
        try (DiskFile file = openLog(member)) {
            file.write(ByteBuffer.wrap(new byte[] {0, 0, 0, 9, 1, 2, 3}), file.size());
        }
        assertThatNoException().isThrownBy(member::open);
    }

    private SimMember stoppedAfterTwoWrites() {
        SimCluster cluster = single(1);
        SimMember member = startedAlone(cluster);
        cluster.proposeAndAwait(member, "a");
        cluster.proposeAndAwait(member, "b");
        member.stop();
        return member;
    }

    private static DiskFile openLog(SimMember member) throws IOException {
        return member.host().disk().open(SimMember.DIRECTORY.resolve("entries"));
    }

    private static void invert(DiskFile file, long position) throws IOException {
        ByteBuffer one = ByteBuffer.allocate(1);
        file.read(one, position);
        file.write(one.put(0, (byte) ~one.get(0)).flip(), position);
    }
}
