package dev.quoin.tests.cluster;

import static dev.quoin.tests.cluster.StaleData.assertExitsAsStale;
import static dev.quoin.tests.cluster.StaleData.read;
import static dev.quoin.tests.cluster.StaleData.voterIds;
import static dev.quoin.tests.cluster.StaleData.write;
import static dev.quoin.tests.cluster.StaleData.writeAndAwaitReports;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests members that restart at their own address from an old copy of their data directory. */
class RolledBackMemberIT {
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
            StaleData.copyData(rolledBack, older(rolledBack));
            writeAndAwaitReports(members, "early");
            lagging.kill();
            write(holder, "late");
            holder.kill();
            rollBack(rolledBack);

            lagging.launch();
            rolledBack.launch();
            assertExitsAsStale(rolledBack);

            holder.start();
            lagging.awaitReady();
            assertThat(read(lagging)).isEqualTo("late");

            rolledBack.wipe();
            Files.move(newer(rolledBack), rolledBack.spec().dataDir());
            rolledBack.start();
            assertThat(read(rolledBack)).isEqualTo("late");
        }
    }

    @Test
    void repairsItselfWithAutoRepair() throws IOException {
        try (Members members = StaleData.startWithAutoRepair(directory)) {
            Member healthy = members.get(0);
            Member rolledBack = members.get(2);
            long oldId = rolledBack.id();
            StaleData.copyData(rolledBack, older(rolledBack));
            writeAndAwaitReports(members, "new");
            rollBack(rolledBack);

            rolledBack.launch();
            Eventually.until("a new voter replaces the old one", () -> {
                StaleData.restartAfterFatalError(rolledBack);
                List<Long> ids = voterIds(healthy);
                return ids.size() == 3 && !ids.contains(oldId);
            });

            assertThat(read(rolledBack)).isEqualTo("new");
            assertThat(voterIds(healthy)).contains(rolledBack.id());
            rolledBack.resume();
            members.requireEqualHashes(write(rolledBack, "later"));
        }
    }

    @Test
    void errorNamesProcedureIfAllMembersAreRolledBack() throws IOException {
        try (Members members = Members.start(directory, 3)) {
            for (Member member : members.all()) {
                writeAndAwaitReports(members, "before the copy of " + member);
                StaleData.copyData(member, older(member));
            }
            Member newest = members.get(2);
            List<Member> stale = members.others(newest);
            write(newest, "lost");
            for (Member member : members.all()) {
                rollBack(member);
            }

            members.all().forEach(Member::launch);
            for (Member member : stale) {
                assertExitsAsStale(member);
                assertThat(member.node().logTail()).contains("Recover from quorum loss");
            }

            newest.kill();
            newest.spec().flag("--force-new-cluster", "true");
            newest.start();
            assertThat(read(newest)).isEqualTo("before the copy of " + newest);
            write(newest, "recovered");
            assertThat(voterIds(newest)).hasSize(1);
        }
    }

    /** The member must not force a cluster after its usual wait for a leader, because that would evict its peers. */
    @Test
    void forgottenForceFlagHasNoEffectAfterRollback() throws IOException {
        try (Members members = Members.start(directory, 3)) {
            Member rolledBack = members.get(2);
            StaleData.copyData(rolledBack, older(rolledBack));
            writeAndAwaitReports(members, "new");
            List<Long> ids = voterIds(rolledBack);
            rollBack(rolledBack);
            Path data = rolledBack.spec().dataDir();
            Files.writeString(
                    data.resolve("member/forced"),
                    "1 " + data.toRealPath() + " [" + rolledBack.gate().url() + "]");
            rolledBack.spec().flag("--force-new-cluster", "true");

            rolledBack.launch();

            assertExitsAsStale(rolledBack);
            assertThat(rolledBack.timesLogged("--force-new-cluster has no effect"))
                    .isOne();
            assertThat(voterIds(members.get(0))).isEqualTo(ids);
            assertThat(read(members.get(0))).isEqualTo("new");
        }
    }

    @Test
    void memberExitsAfterRollbackToWhenItWasAlone() throws IOException {
        try (Members members = Members.start(directory, 1)) {
            Member first = members.get(0);
            write(first, "old");
            StaleData.copyData(first, older(first));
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

    /** Kills a member, and replaces its data directory with the older copy. Keeps the newer directory. */
    private void rollBack(Member member) throws IOException {
        member.kill();
        Files.move(member.spec().dataDir(), newer(member));
        Files.move(older(member), member.spec().dataDir());
    }

    private Path older(Member member) {
        return directory.resolve(member + ".older");
    }

    private Path newer(Member member) {
        return directory.resolve(member + ".newer");
    }
}
