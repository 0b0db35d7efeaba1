package dev.quoin.tests.cluster;

import static dev.quoin.tests.cluster.StaleData.DIVERGED;
import static dev.quoin.tests.cluster.StaleData.assertExitsWithoutServing;
import static dev.quoin.tests.cluster.StaleData.read;
import static dev.quoin.tests.cluster.StaleData.write;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests members that return after a majority was rolled back, and has taken other writes. */
class DivergedMemberIT {
    private static final int LOST_PUTS = 20;

    @TempDir
    Path directory;

    @BeforeAll
    static void requireRaft() {
        StaleData.assumeRaft();
    }

    @Test
    @Tag("gate")
    void servesNothingAndKeepsItsData() throws IOException {
        try (Members members = Members.start(directory, 3)) {
            Member diverged = diverge(members, true).getFirst();

            diverged.launch();
            assertExitsWithoutServing(diverged, DIVERGED);
            members.requireEqualHashes(write(members.get(0), "later"));

            members.up().forEach(Member::kill);
            diverged.launch();
            assertExitsWithoutServing(diverged, DIVERGED);

            Files.delete(diverged.spec().dataDir().resolve("member/store/diverged"));
            diverged.spec().flag("--force-new-cluster", "true");
            diverged.start();
            assertThat(read(diverged)).isEqualTo("first");
        }
    }

    @Test
    void majorityOfFiveKeepsServing() throws IOException {
        try (Members members = Members.start(directory, 5)) {
            List<Member> minority = diverge(members, true);

            minority.forEach(Member::launch);

            minority.forEach(member -> assertExitsWithoutServing(member, DIVERGED));
            members.up().forEach(member -> assertThat(read(member)).isEqualTo("second"));
            members.requireEqualHashes(write(members.get(0), "later"));
        }
    }

    /** Each side has acknowledged writes that the other lacks, so an operator must choose. */
    @Test
    void majorityBehindItsFloorsWaitsForOperator() throws IOException {
        try (Members members = Members.start(directory, 3)) {
            Member newer = diverge(members, false).getFirst();

            newer.launch();

            for (Member member : members.up()) {
                Eventually.until(member + " stops serving", () -> member.timesLogged("is behind its floor") > 0);
                Eventually.until(member + " refuses reads", () -> !member.readsLinearizably());
                assertThat(member.node().isAlive()).isTrue();
            }
            StaleData.assertWaits(newer);
        }
    }

    /**
     * Leaves a majority running with the value "second", and returns the stopped minority, which has "first".
     *
     * @param passesFloors true if the majority's log gets a higher term and index than the abandoned one
     */
    private static List<Member> diverge(Members members, boolean passesFloors) throws IOException {
        int size = members.all().size();
        List<Member> majority = members.all().subList(0, size / 2 + 1);
        List<Member> minority = members.all().subList(majority.size(), size);
        members.all().forEach(Member::stop);
        majority.forEach(StaleData::takeSnapshot);
        members.start();
        for (int i = 0; i < LOST_PUTS; i++) {
            members.awaitRevision(write(members.get(0), "first"));
        }
        StaleData.writeAndAwaitReports(members, "first");
        long lostTerm = members.term();
        majority.forEach(Member::kill);
        minority.forEach(Member::stop);
        for (Member member : majority) {
            StaleData.rollBack(member);
            member.launch();
        }
        majority.forEach(Member::awaitReady);
        while (passesFloors && members.term() <= lostTerm) {
            Member leader = members.leader();
            try (MemberClient client = leader.client()) {
                Membership.moveLeader(client, members.others(leader).getFirst().id());
            }
        }
        for (int i = 0; i < (passesFloors ? 2 * LOST_PUTS : 1); i++) {
            members.awaitRevision(write(members.get(0), "second"));
        }
        return minority;
    }
}
