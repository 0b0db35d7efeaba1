package dev.quoin.tests.simulation.promise;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the definition of a committed entry, with the logs of figure 3.7 of the Raft thesis. */
class RaftRulesTest {

    @Test
    void entryOnAMinorityIsNotCommitted() {
        assertThat(RaftRules.isSafe(List.of(log(1, 2), log(1, 2), log(1), log(1), log(1)), 2, 2))
                .isFalse();
        assertThat(RaftRules.isSafe(List.of(log(1, 2), log(1)), 2, 2)).isFalse();
    }

    @Test
    void entryOnAMajorityIsNotCommittedWhileALaterLogCanWin() {
        assertThat(RaftRules.isSafe(List.of(log(1, 2, 4), log(1, 2), log(1, 2), log(1), log(1, 3)), 2, 2))
                .isFalse();
    }

    @Test
    void entryIsCommittedWithAnEntryOfTheLeadersTerm() {
        assertThat(RaftRules.isSafe(List.of(log(1, 2, 4), log(1, 2, 4), log(1, 2, 4), log(1), log(1, 3)), 2, 2))
                .isTrue();
    }

    private static LogTerms log(long... terms) {
        LogTerms log = new LogTerms();
        for (long term : terms) {
            log.append(log.last() + 1, term);
        }
        return log;
    }
}
