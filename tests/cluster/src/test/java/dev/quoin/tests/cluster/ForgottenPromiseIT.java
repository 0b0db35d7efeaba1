package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that an acknowledged put survives a lost disk. Two of three members store the put, and one of them loses its
 * data. That member must not form a majority with the member that never received the put.
 */
class ForgottenPromiseIT {
    @TempDir
    Path folder;

    private Members members;
    private Member leader;
    private Member forgetful;
    private Member absent;
    private String refusal;

    @BeforeEach
    void commitPutOnTwoMembersAndWipeOne() {
        members = Members.start(folder, 3);
        leader = members.leader();
        forgetful = members.others(leader).getFirst();
        absent = members.others(leader).getLast();
        refusal = "member " + Long.toHexString(forgetful.id())
                + " has already been bootstrapped, with another data directory";
        members.awaitRevision(put("early"));
        absent.kill();
        put("late");
        leader.kill();
        forgetful.kill();
        forgetful.wipe();
    }

    @Test
    void rejectsWipedMemberThatJoins() {
        try (Members all = members) {
            absent.launch();
            Eventually.until("the lagging member starts its peer transport", () -> logs(absent, "started remote peer"));
            forgetful.spec().flag("--initial-cluster-state", "existing");
            forgetful.launch();
            isRefused();
            keepsThePut(all);
        }
    }

    /** The wiped member cannot reach any peer, so it bootstraps as if the cluster were new. */
    @Test
    void rejectsWipedMemberThatStartsFirst() {
        try (Members all = members) {
            forgetful.launch();
            Eventually.until("the wiped member starts its peer transport", () -> logs(forgetful, "started remote peer"));
            absent.launch();
            isRefused();
            keepsThePut(all);
        }
    }

    private void isRefused() {
        forgetful.node().awaitEnd();
        assertThat(forgetful.node().exitCode()).isEqualTo(1);
        assertThat(forgetful.node().lastWords()).contains(refusal);
    }

    private void keepsThePut(Members all) {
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
