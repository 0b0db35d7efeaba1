package dev.quoin.consensus.raft.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.testkit.consensus.SimMember;
import dev.quoin.testkit.host.SimSealing;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Runs the inherited tests with encryption enabled. */
class SealedSnapshotTest extends ArrivedSnapshotTest {
    SealedSnapshotTest() {
        for (SimMember member : cluster.members()) {
            member.host().disk().setSealing(new SimSealing(new SplittableRandom(member.id()), true, "key"));
        }
    }

    @Override
    String complaintOfDamage() {
        return "encrypted part ";
    }

    @Test
    void receivedSnapshotIsEncrypted() throws IOException {
        SimMember late = dieBeforeInstalling();
        byte[] file = late.host().disk().content(snapshotFiles(late).getFirst());
        assertThat(new String(file, StandardCharsets.ISO_8859_1)).doesNotContain("c19", "d19");
    }
}
