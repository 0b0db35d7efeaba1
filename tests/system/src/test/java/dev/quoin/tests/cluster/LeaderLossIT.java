package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills the leader and other members under load. No write may be lost, and restarted members must catch up.
 *
 * <p>{@code -Dquoin.leaderloss.rounds=20} sets the number of rounds. With more than one round, puts must resume within
 * 3 s. {@code -Dquoin.leaderloss.bar} sets another bound in seconds, and 0 disables it.
 */
@Tag("gate")
class LeaderLossIT {
    private static final int ROUNDS = Integer.getInteger("quoin.leaderloss.rounds", 1);
    private static final long BAR_SECONDS = Long.getLong("quoin.leaderloss.bar", ROUNDS > 1 ? 3 : 0);
    private static final int PUTS = 200;

    @TempDir
    Path directory;

    @Test
    @Tag("smoke")
    void oneOfThreeFailsWithoutLoss() {
        losesNothing(3, 1);
    }

    @Test
    void twoOfFiveFailWithoutLoss() {
        losesNothing(5, 2);
    }

    private void losesNothing(int size, int killed) {
        try (Members members = Members.start(directory, size);
                Load load = Load.on(members)) {
            for (int round = 0; round < ROUNDS; round++) {
                killAndRestart(members, killed, load);
            }
            load.verify();
        }
    }

    static void killAndRestart(Members members, int count, Load load) {
        load.awaitPuts(PUTS);
        Member leader = members.leader();
        List<Member> victims = new ArrayList<>(members.others(leader).subList(0, count - 1));
        victims.addFirst(leader);
        load.gap("kill of " + victims);
        victims.forEach(Member::kill);
        Duration gap = load.awaitGapEnd();
        // Wait for a leader explicitly, because with a shared log, puts resume before a new leader is elected.
        members.leader();
        load.awaitPuts(PUTS);
        Duration pause = load.longestPause();
        System.out.println("puts resumed " + gap.toMillis() + " ms after " + victims
                + " were killed; their longest pause was " + pause.toMillis() + " ms");
        if (BAR_SECONDS > 0) {
            assertThat(List.of(gap, pause)).allMatch(time -> time.toSeconds() < BAR_SECONDS);
        }
        victims.forEach(Member::start);
        load.awaitPuts(PUTS);
    }
}
