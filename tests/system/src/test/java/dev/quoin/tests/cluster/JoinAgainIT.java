package dev.quoin.tests.cluster;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a member can join despite failures while it is joining. */
class JoinAgainIT {
    private static final int SIZE = 3;

    @TempDir
    Path directory;

    /** At the time of the crash, the data directory has the member's own ID but no peers. */
    @Test
    void joinsAfterCrashBeforeLearningMembership() {
        try (Members members =
                Members.initialMembers(directory, SIZE).withoutDialBack().start()) {
            members.leader();
            Member joining = new Membership(members).add(false);
            members.joined(joining);
            joining.gate().cut();
            joining.launch();
            Eventually.until(
                    "the joining member has its ID",
                    () -> joining.node().log().soFar().stream().anyMatch(line -> line.contains("started remote peer")));
            joining.kill();
            joining.gate().heal();
            joining.start();
            members.requireEqualHashes(members.get(0).revision());
        }
    }

    @Test
    void joiningMemberWaitsForSlowPeers() {
        try (Members members =
                Members.initialMembers(directory, SIZE).withoutDialBack().start()) {
            members.leader();
            Member joining = new Membership(members).add(false);
            members.joined(joining);
            members.others(joining).forEach(member -> member.gate().cut());
            joining.spec().flag("--grpc-peer-call-timeout", "200ms");
            joining.launch();
            Eventually.until("requests to all peers time out", () -> unanswered(joining) > SIZE);
            members.others(joining).forEach(member -> member.gate().heal());
            joining.awaitReady();
            members.requireEqualHashes(members.get(0).revision());
        }
    }

    private static long unanswered(Member joining) {
        return joining.node().log().soFar().stream()
                .filter(line -> line.contains("failed to get cluster response"))
                .count();
    }
}
