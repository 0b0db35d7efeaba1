package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
    void bumpRaisesTheRevisionOnceAndReachesLaterMembersAndTheBackup() {
        BackupArchive archive = BackupArchive.in(directory);
        try (Members members = Members.start(directory, 1)) {
            Member survivor = members.leader();
            long revision;
            try (MemberClient client = survivor.client()) {
                revision = client.put("key", "value");
            }
            survivor.kill();
            archive.enable(survivor.spec()).flag("--backup-interval", "100ms");
            survivor.spec().flag("--force-new-cluster", "true").flag("--force-new-cluster-bump-amount", "1000");
            survivor.start();
            try (MemberClient client = survivor.client()) {
                assertThat(client.put("next", "value")).isEqualTo(revision + 1001);
                assertThatThrownBy(() -> client.hash(revision)).hasMessageContaining("compacted");
            }
            Member added = new Membership(members).add(false);
            members.joined(added);
            added.start();
            survivor.kill();
            survivor.start();
            members.requireEqualHashes(revision + 1001);
            assertThat(survivor.revision()).isEqualTo(revision + 1001);

            // Another amount is a new request.
            members.all().forEach(Member::kill);
            survivor.spec().flag("--force-new-cluster-bump-amount", "2000");
            survivor.start();
            try (MemberClient client = survivor.client()) {
                assertThat(client.members()).hasSize(1);
                assertThat(client.get("key", false)).isEqualTo("value");
                assertThat(client.put("last", "value")).isEqualTo(revision + 3002);
            }
            BackupArchive.awaitCurrent(survivor.spec());
            assertThat(archive.run(
                                    "quoinutl",
                                    "backup",
                                    "save",
                                    directory.resolve("point.db").toString())
                            .expectSuccess()
                            .text())
                    .contains("(revision " + (revision + 3002) + ",");
        }
    }

    @Test
    void flagThatIsLeftSetForcesAgainOnlyOnRequest() throws IOException {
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
            survivor.launch();
            Eventually.until("a campaign", () -> survivor.timesLogged("began an election") > 0);
            assertThat(survivor.timesLogged("--force-new-cluster has no effect"))
                    .isPositive();
            added.start();
            survivor.awaitReady();
            try (MemberClient client = survivor.client()) {
                assertThat(client.members()).hasSize(2);
            }

            members.all().forEach(Member::kill);
            Files.delete(survivor.spec().dataDir().resolve("member/forced"));
            survivor.start();
            try (MemberClient client = survivor.client()) {
                assertThat(client.members()).hasSize(1);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void flagThatIsLeftSetDoesNotForceAfterRepair(boolean startFails) throws IOException {
        try (Members members = Members.start(directory, 1)) {
            Member survivor = recoverAndMarkAsDamaged(members);
            if (startFails) {
                // The start fails after the member has recorded its new identity.
                try (ServerSocket _ =
                        new ServerSocket(survivor.spec().ports().client(), 1, InetAddress.getLoopbackAddress())) {
                    survivor.launch();
                    survivor.node().awaitEnd();
                }
            } else {
                survivor.start();
                survivor.kill();
            }
            assertThat(survivor.spec().dataDir().resolve("damaged-1")).exists();

            survivor.start();
            Eventually.until("the member is a voter", survivor::readsLinearizably);
            try (MemberClient client = survivor.client()) {
                assertThat(client.members()).hasSize(SIZE);
            }
        }
    }

    @Test
    void damagedMemberIsForcedAgainOnlyOnRequest() throws IOException {
        try (Members members = Members.start(directory, 1)) {
            Member survivor = recoverAndMarkAsDamaged(members);
            members.all().forEach(Member::kill);
            survivor.launch();
            Eventually.until(
                    "the member names the remedy", () -> survivor.timesLogged("--force-new-cluster has no effect") > 0);

            survivor.kill();
            Files.delete(survivor.spec().dataDir().resolve("member/forced"));
            survivor.start();
            try (MemberClient client = survivor.client()) {
                assertThat(client.members()).hasSize(1);
                assertThat(client.get("key", false)).isEqualTo("value");
            }
        }
    }

    /** Forces the only member, adds 2 others, and returns the first one, stopped and with the flag still set. */
    private static Member recoverAndMarkAsDamaged(Members members) throws IOException {
        Member survivor = members.leader();
        survivor.kill();
        survivor.spec().flag("--force-new-cluster", "true");
        survivor.start();
        for (int i = 1; i < SIZE; i++) {
            Member added = new Membership(members).add(false);
            members.joined(added);
            added.spec().flag("--auto-repair", "true");
            added.start();
        }
        try (MemberClient client = survivor.client()) {
            members.awaitRevision(client.put("key", "value"));
        }
        survivor.stop();
        Files.createFile(survivor.spec().dataDir().resolve("member/damaged"));
        survivor.spec().flag("--auto-repair", "true").flag("--initial-cluster", members.initialCluster());
        return survivor;
    }
}
