package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code --force-new-cluster} on members that are not voters, and if it is left set. */
class ForcedMemberIT {
    private static final int SIZE = 3;

    @TempDir
    Path directory;

    @Test
    void learnerBecomesSoleVoter() {
        try (Members members = Members.start(directory, 1)) {
            members.leader();
            Member learner = new Membership(members).add(true);
            members.joined(learner);
            learner.start();
            try (MemberClient client = members.get(0).client()) {
                members.awaitRevision(client.put("key", "value"));
            }
            members.all().forEach(Member::kill);
            learner.spec().flag("--force-new-cluster", "true");
            learner.start();
            try (MemberClient client = learner.client()) {
                assertThat(client.get("key", false)).isEqualTo("value");
                client.put("key", "more");
                assertThat(client.members())
                        .extracting(member -> member.getName() + " " + member.getIsLearner())
                        .containsExactly(learner.name() + " false");
            }
        }
    }

    @Test
    void removedMemberCannotForceNewCluster() {
        try (Members members = Members.start(directory, SIZE)) {
            Member removed = members.others(members.leader()).getFirst();
            long id = removed.id();
            removed.markUnavailable();
            new Membership(members).remove(id);
            removed.node().awaitEnd();
            removed.spec().flag("--force-new-cluster", "true");
            removed.launch();
            removed.node().awaitEnd();
            assertThat(removed.node().log().soFar())
                    .anyMatch(line -> line.contains("the member has been permanently removed from the cluster"))
                    .noneMatch(line -> line.contains("ready to serve client requests"));
        }
    }

    @Test
    void flagThatIsLeftSetForcesOnlyWithoutQuorum() {
        try (Members members = Members.start(directory, 1)) {
            Member survivor = members.leader();
            survivor.kill();
            survivor.spec().flag("--force-new-cluster", "true");
            survivor.start();
            Member added = new Membership(members).add(false);
            members.joined(added);
            added.start();

            survivor.kill();
            survivor.start();
            try (MemberClient client = survivor.client()) {
                assertThat(client.members()).hasSize(2);
            }

            members.all().forEach(Member::kill);
            survivor.spec().flag("--heartbeat-interval", "10").flag("--election-timeout", "50");
            survivor.start();
            try (MemberClient client = survivor.client()) {
                assertThat(client.members()).hasSize(1);
            }
        }
    }
}
