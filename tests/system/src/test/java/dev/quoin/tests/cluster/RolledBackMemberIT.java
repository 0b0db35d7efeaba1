package dev.quoin.tests.cluster;

import static dev.quoin.tests.cluster.StaleData.assertExitsAsStale;
import static dev.quoin.tests.cluster.StaleData.read;
import static dev.quoin.tests.cluster.StaleData.rollBack;
import static dev.quoin.tests.cluster.StaleData.takeSnapshot;
import static dev.quoin.tests.cluster.StaleData.voterIds;
import static dev.quoin.tests.cluster.StaleData.write;
import static dev.quoin.tests.cluster.StaleData.writeAndAwaitReports;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests members that restart at their own address from an old copy of their data directory. */
class RolledBackMemberIT {
    /** The time in which a quorum would elect a leader. */
    private static final Duration ELECTION_TIME = Duration.ofSeconds(4);

    private static final Duration UNDIALED_TIME = Duration.ofSeconds(10);

    @TempDir
    Path directory;

    @BeforeAll
    static void requireRaft() {
        StaleData.assumeRaft();
    }

    /** The rolled-back member must not form a majority with the member that never received the write. */
    @Test
    @Tag("gate")
    void writeSurvivesRollbackWhileItsOtherHolderIsDown() throws IOException {
        try (Members members = Members.start(directory, 3)) {
            Member lagging = members.get(0);
            Member holder = members.get(1);
            Member rolledBack = members.get(2);
            List<Long> ids = voterIds(holder);
            takeSnapshot(rolledBack);
            writeAndAwaitReports(members, "early");
            lagging.kill();
            write(holder, "late");
            holder.kill();
            rollBack(rolledBack);

            lagging.launch();
            rolledBack.launch();
            StaleData.awaitRestriction(rolledBack);
            StaleData.during(ELECTION_TIME, () -> List.of(lagging, rolledBack).forEach(StaleData::assertWaits));

            holder.launch();
            members.all().forEach(Member::awaitReady);
            members.all().forEach(member -> assertThat(read(member)).isEqualTo("late"));
            assertThat(voterIds(rolledBack)).isEqualTo(ids);
        }
    }

    /** Peers cannot dial the member, as with a stale DNS record, so they cannot tell it from a copy. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void waitsUntilItIsDialedAndCatchesUpWithoutRepair(boolean autoRepair) throws IOException {
        try (Members members = autoRepair ? StaleData.startWithAutoRepair(directory) : Members.start(directory, 3)) {
            Member rolledBack = members.get(2);
            List<Long> ids = voterIds(rolledBack);
            takeSnapshot(rolledBack);
            writeAndAwaitReports(members, "new");
            rollBack(rolledBack);
            rolledBack.gate().cut();

            rolledBack.launch();
            StaleData.awaitRestriction(rolledBack);
            StaleData.during(UNDIALED_TIME, () -> StaleData.assertWaits(rolledBack));
            rolledBack.gate().heal();

            rolledBack.awaitReady();
            assertThat(read(rolledBack)).isEqualTo("new");
            assertThat(voterIds(rolledBack)).isEqualTo(ids);
            // The quorum now needs the member's vote.
            members.others(rolledBack).getFirst().kill();
            members.requireEqualHashes(write(rolledBack, "later"));
        }
    }

    /** The member must not force a cluster after its usual wait for a leader, because that would evict its peers. */
    @Test
    void forgottenForceFlagHasNoEffectAfterRollback() throws IOException {
        try (Members members = Members.start(directory, 3)) {
            Member rolledBack = members.get(2);
            takeSnapshot(rolledBack);
            writeAndAwaitReports(members, "new");
            List<Long> ids = voterIds(rolledBack);
            rollBack(rolledBack);
            Path data = rolledBack.spec().dataDir();
            Files.writeString(
                    data.resolve("member/forced"),
                    "1 " + data.toRealPath() + " [" + rolledBack.gate().url() + "]");
            rolledBack.spec().flag("--force-new-cluster", "true");

            rolledBack.start();

            assertThat(rolledBack.timesLogged("--force-new-cluster has no effect"))
                    .isOne();
            assertThat(voterIds(members.get(0))).isEqualTo(ids);
            assertThat(read(rolledBack)).isEqualTo("new");
        }
    }

    @Test
    void memberExitsAfterRollbackToWhenItWasAlone() throws IOException {
        try (Members members = Members.start(directory, 1)) {
            Member first = members.get(0);
            write(first, "old");
            takeSnapshot(first);
            Member added = new Membership(members).add(false);
            added.start();
            members.joined(added);
            writeAndAwaitReports(members, "new");
            rollBack(first);

            first.launch();

            assertExitsAsStale(first);
            added.kill();
            first.spec().flag("--force-new-cluster", "true");
            first.start();
            assertThat(read(first)).isEqualTo("old");
        }
    }
}
