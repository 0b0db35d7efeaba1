package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A put is acknowledged by two of three members, and one of the two loses its disk. It must not be a majority together
 * with the one that never heard of the put.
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
    void aPutThatOneMemberNeverHearsOf() {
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
    void whoHasLostItIsNotTakenIn() {
        try (Members all = members) {
            absent.launch();
            Eventually.until("it listens", () -> logs(absent, "started remote peer"));
            forgetful.spec().flag("--initial-cluster-state", "existing");
            forgetful.launch();
            isRefused();
            keepsThePut(all);
        }
    }

    /** It finds nobody to ask, and begins as in a new cluster. */
    @Test
    void whoStartsFirstIsNotListenedTo() {
        try (Members all = members) {
            forgetful.launch();
            Eventually.until("it takes part", () -> logs(forgetful, "started remote peer"));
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
