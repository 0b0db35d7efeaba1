package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a cluster serves its newest member's data after snapshots of all volumes were restored. The snapshots are
 * taken in the order of the members' numbers. {@code -Dquoin.snapshots.seconds=60} sets the time between two of them.
 */
class VolumeSnapshotsIT {
    private static final Duration GAP = Duration.ofSeconds(Integer.getInteger("quoin.snapshots.seconds", 0));

    /** The time in which older members would start and elect a leader. */
    private static final Duration HEAD_START = Duration.ofSeconds(12);

    private static final String PREFIX = "snapshot/";
    private static final int KEYS = 5;

    @TempDir
    Path directory;

    private final Map<String, String> expected = new HashMap<>();

    @BeforeAll
    static void requireRaft() {
        StaleData.assumeRaft();
    }

    @Test
    @Tag("gate")
    void newestMemberStartsWithAnOlderOne() throws IOException {
        assertRecovers(3, "21", false);
    }

    /** The digits are the numbers of the members that start first. */
    @ParameterizedTest
    @CsvSource({"3, 012, false", "3, 01, false", "3, 01, true", "5, 401, false", "5, 012, false", "5, 0123, true"})
    void servesNewestDataInAnyOrder(int size, String first, boolean autoRepair) throws IOException {
        assertRecovers(size, first, autoRepair);
    }

    /**
     * The snapshots are too close for floors to show the rollback, so the newest member must be in the first quorum.
     */
    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void servesNewestDataOfSnapshotsWithoutGap(int size) throws IOException {
        try (Members members = Members.start(directory, size)) {
            List<Long> ids = StaleData.voterIds(members.get(0));
            for (Member member : members.all()) {
                putKeys(members, member);
                StaleData.takeSnapshot(member);
            }
            rollBackAll(members);

            startInGroups(members, members.all().subList(size / 2, size));

            assertServesAllKeys(members, ids);
        }
    }

    private void assertRecovers(int size, String first, boolean autoRepair) throws IOException {
        try (Members members = Members.initialMembers(directory, size)) {
            if (autoRepair) {
                members.each(spec -> spec.flag("--auto-repair", "true"));
            }
            List<Long> ids = StaleData.voterIds(members.start().get(0));
            for (Member member : members.all()) {
                putKeys(members, member);
                StaleData.during(GAP, () -> StaleData.write(member, "between the snapshots"));
                StaleData.writeAndAwaitReports(members, "before the snapshot of " + member);
                StaleData.takeSnapshot(member);
            }
            rollBackAll(members);

            startInGroups(members, select(members, first));

            assertServesAllKeys(members, ids);
        }
    }

    /** Starts some members, and later the others. No member may serve before the newest one runs. */
    private static void startInGroups(Members members, List<Member> early) {
        List<Member> late = new ArrayList<>(members.all());
        late.removeAll(early);
        early.forEach(Member::launch);
        StaleData.during(late.isEmpty() ? Duration.ZERO : HEAD_START, () -> {
            if (late.contains(members.all().getLast())) {
                early.forEach(StaleData::assertWaits);
            }
        });
        late.forEach(Member::launch);
        members.all().forEach(Member::awaitReady);
    }

    private void putKeys(Members members, Member member) {
        try (MemberClient client = member.client()) {
            for (int i = 0; i < KEYS; i++) {
                String key = PREFIX + member + "/" + i;
                members.awaitRevision(client.put(key, "value"));
                expected.put(key, "value");
            }
        }
    }

    private static void rollBackAll(Members members) throws IOException {
        for (Member member : members.all()) {
            StaleData.rollBack(member);
        }
    }

    private static List<Member> select(Members members, String digits) {
        return digits.chars().mapToObj(digit -> members.get(digit - '0')).toList();
    }

    private void assertServesAllKeys(Members members, List<Long> ids) {
        members.requireEqualHashes(StaleData.write(members.get(0), "after the restore"));
        for (Member member : members.all()) {
            try (MemberClient client = member.client()) {
                assertThat(client.all(PREFIX)).as("the keys of " + member).isEqualTo(expected);
            }
            assertThat(member.timesLogged(StaleData.DIVERGED)).isZero();
        }
        assertThat(StaleData.voterIds(members.get(0))).isEqualTo(ids);
    }
}
