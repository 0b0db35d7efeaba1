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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests members that return after a majority was rolled back, and has taken other writes. */
class DivergedMemberIT {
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
            Member diverged = diverge(members, 1, 9).getFirst();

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

    /** The log of the majority may be shorter than the abandoned one, and so below the minority's floors. */
    @ParameterizedTest
    @CsvSource({"3, 30, 1", "5, 1, 9"})
    void majorityKeepsServing(int size, int lostPuts, int laterPuts) throws IOException {
        try (Members members = Members.start(directory, size)) {
            List<Member> minority = diverge(members, lostPuts, laterPuts);

            minority.forEach(Member::launch);

            minority.forEach(member -> assertExitsWithoutServing(member, DIVERGED));
            members.up().forEach(member -> assertThat(read(member)).isEqualTo("second"));
            members.requireEqualHashes(write(members.get(0), "later"));
        }
    }

    /** Leaves a majority running with the value "second", and returns the stopped minority, which has "first". */
    private static List<Member> diverge(Members members, int lostPuts, int laterPuts) throws IOException {
        int size = members.all().size();
        List<Member> majority = members.all().subList(0, size / 2 + 1);
        members.all().forEach(Member::stop);
        majority.forEach(StaleData::takeSnapshot);
        members.start();
        for (int i = 0; i < lostPuts; i++) {
            members.awaitRevision(write(members.get(0), "first"));
        }
        members.all().forEach(Member::stop);
        for (Member member : majority) {
            StaleData.rollBack(member);
            member.launch();
        }
        majority.forEach(Member::awaitReady);
        for (int i = 0; i < laterPuts; i++) {
            members.awaitRevision(write(members.get(0), "second"));
        }
        return members.all().subList(majority.size(), size);
    }
}
