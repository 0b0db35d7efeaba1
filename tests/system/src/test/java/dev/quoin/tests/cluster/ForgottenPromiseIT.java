package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that an acknowledged put survives the loss of a disk. Two of three members store the put, and one of those two
 * then loses its data. The wiped member must not form a majority with the third member, which never received the put.
 */
@Tag("gate")
class ForgottenPromiseIT {
    @TempDir
    Path directory;

    private Members members;
    private Member leader;
    private Member wiped;
    private Member absent;
    private String refusal;

    @BeforeEach
    void commitPutOnTwoMembersAndWipeOne() {
        members = Members.start(directory, 3);
        leader = members.leader();
        wiped = members.others(leader).getFirst();
        absent = members.others(leader).getLast();
        refusal = "member " + Long.toHexString(wiped.id())
                + " has already been bootstrapped, with another data directory";
        members.awaitRevision(put("early"));
        absent.kill();
        put("late");
        leader.kill();
        wiped.kill();
        wiped.wipe();
    }

    @Test
    void rejectsWipedMemberThatJoins() {
        try (Members all = members) {
            absent.launch();
            Eventually.until("the lagging member starts its peer transport", () -> logs(absent, "started remote peer"));
            wiped.spec().flag("--initial-cluster-state", "existing");
            wiped.launch();
            assertRejected();
            assertPutSurvives(all);
        }
    }

    /** The wiped member cannot reach any peer, so it bootstraps as if the cluster were new. */
    @Test
    void rejectsWipedMemberThatStartsFirst() {
        try (Members all = members) {
            wiped.launch();
            Eventually.until("the wiped member starts its peer transport", () -> logs(wiped, "started remote peer"));
            absent.launch();
            assertRejected();
            assertPutSurvives(all);
        }
    }

    private void assertRejected() {
        wiped.node().awaitEnd();
        assertThat(wiped.node().exitCode()).isEqualTo(1);
        assertThat(wiped.node().logTail()).contains(refusal);
    }

    private void assertPutSurvives(Members all) {
        leader.start();
        absent.awaitReady();
        try (MemberClient client = all.leader().client()) {
            assertThat(client.get("late", false)).isEqualTo("there");
        }
    }

    private long put(String key) {
        try (MemberClient client = members.leader().client()) {
            return client.put(key, "there");
        }
    }

    private static boolean logs(Member member, String text) {
        return member.node().log().soFar().stream().anyMatch(line -> line.contains(text));
    }
}
