package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.tests.harness.CommandResult;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a member cannot rejoin after it lost its data or was removed. */
class ComeBackIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    @Test
    void rejectsMemberWithEmptyDataDirectory() {
        try (Members members = Members.start(directory, 3)) {
            Member forgetful = members.others(members.leader()).getFirst();
            String id = Long.toHexString(forgetful.id());
            forgetful.kill();
            forgetful.wipe();
            CommandResult result = forgetful.spec().command().run("", TIMEOUT);
            assertThat(result.exitCode()).isEqualTo(1);
            assertThat(result.errors()).contains("member " + id + " has already been bootstrapped");
            assertClusterWorks(members);
        }
    }

    @Test
    void removedMemberExitsEvenAfterPeersRestart() {
        try (Members members = Members.start(directory, 3)) {
            Member removed = removeWhileDown(members);
            members.all().forEach(Member::stop);
            members.all().forEach(Member::launch);
            members.all().forEach(Member::awaitReady);
            removed.launch();
            assertExits(removed);
            assertClusterWorks(members);
        }
    }

    private static Member removeWhileDown(Members members) {
        Member removed = members.others(members.leader()).getFirst();
        long id = removed.id();
        removed.kill();
        members.left(removed);
        new Membership(members).remove(id);
        return removed;
    }

    private static void assertExits(Member member) {
        member.node().awaitEnd();
        assertThat(member.node().exitCode()).as(member.node().logTail()).isZero();
        assertThat(member.node().log().soFar()).anyMatch(line -> line.contains("permanently removed"));
    }

    private static void assertClusterWorks(Members members) {
        try (MemberClient client = members.leader().client()) {
            members.requireEqualHashes(client.put("still", "there"));
        }
    }
}
