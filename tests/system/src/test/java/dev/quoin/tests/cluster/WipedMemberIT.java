package dev.quoin.tests.cluster;

import static dev.quoin.tests.cluster.StaleData.read;
import static dev.quoin.tests.cluster.StaleData.write;
import static dev.quoin.tests.cluster.StaleData.writeAndAwaitReports;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.harness.Peer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the first member of a cluster of any origin serves nothing after it has lost its disk. */
class WipedMemberIT {
    private static final String REFUSAL = "has already been bootstrapped";

    @TempDir
    Path directory;

    /** The wiped member starts first, so it founds a cluster. Only the last member can then refuse it. */
    @ParameterizedTest
    @MethodSource("dev.quoin.tests.cluster.Origin#selected")
    void formsNoQuorumWithMemberThatLacksWrite(Origin origin) {
        try (Members members = origin.start(directory)) {
            Member wiped = members.get(0);
            Member holder = members.get(1);
            Member lagging = members.get(2);
            // Its original flags do not list the current members. Flags that list them yield another cluster ID.
            boolean foundsOtherCluster = origin == Origin.GROWN || origin == Origin.FORCED;
            if (foundsOtherCluster) {
                wiped.spec().flag("--initial-cluster", members.initialCluster());
            }
            writeAndAwaitReports(members, "early");
            lagging.stop();
            write(holder, "late");
            holder.kill();
            wiped.kill();
            wiped.wipe();

            wiped.launch();
            Eventually.until("the wiped member looks for peers", () -> wiped.timesLogged("started remote peer") > 0);
            lagging.launch();

            if (foundsOtherCluster) {
                // As in etcd, it keeps waiting, because the peer may be the one with the wrong data.
                Eventually.until("the refusal", () -> wiped.timesLogged("refused: cluster ID mismatch") > 0);
                StaleData.assertWaits(lagging);
            } else {
                StaleData.assertExitsWithoutServing(wiped, REFUSAL);
            }
            holder.start();
            lagging.awaitReady();
            assertThat(read(lagging)).isEqualTo("late");
            if (foundsOtherCluster) {
                StaleData.assertWaits(wiped);
            }
        }
    }

    @Test
    @Tag("gate")
    void soleFounderServesNothingAndRemembersRefusal() {
        try (Members members = Origin.GROWN.start(directory)) {
            writeAndAwaitReports(members, "acknowledged");
            assertFounderIsRefused(members);
        }
    }

    @Test
    void soleFounderIsRefusedByEtcdPeers() {
        StaleData.assumeRaft();
        Optional<Peer> etcd = Peer.findOfServedVersion();
        assumeTrue(etcd.isPresent(), Peer.tooOld());
        try (Members members = Members.start(directory, 1)) {
            Origin.grow(members, etcd.get().server());
            members.awaitRevision(write(members.get(0), "acknowledged"));
            assertFounderIsRefused(members);
        }
    }

    private static void assertFounderIsRefused(Members members) {
        Member founder = members.get(0);
        List<Member> others = members.others(founder);
        founder.kill();
        founder.wipe();

        for (int start = 0; start < 2; start++) {
            founder.launch();
            StaleData.assertExitsWithoutServing(founder, REFUSAL);
        }
        assertThat(read(others.getFirst())).isEqualTo("acknowledged");

        others.forEach(Member::kill);
        founder.launch();
        StaleData.assertExitsWithoutServing(founder, REFUSAL);
    }
}
