package dev.quoin.control.corruption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the decisions of the corruption check. Each letter is the hash of one member, beginning with the local one.
 * Voters are in upper case, learners in lower case, and a question mark is a silent voter.
 */
class CorruptionRulesTest {
    @ParameterizedTest
    @CsvSource({
        "UNCHECKED, AAA, -, REPORT, false, CONFIRMED",
        "UNCHECKED, A??, -, REPORT, false, UNCHECKED",
        "UNCHECKED, AAB, -, STOP_OUTVOTED, false, SETTLING",
        "UNCHECKED, ABB, scan, COMPARE_HASHES, false, DISPUTED",
        "UNCHECKED, AB?, -, REPORT, false, DISPUTED",
        "DISPUTED, A??, -, REPORT, false, DISPUTED",
        "DISPUTED, ABB, -, STOP_OUTVOTED, true, DIVERGED",
        "DISPUTED, ABB, missed, STOP_OUTVOTED, false, DIVERGED",
        "SETTLING, AA?, -, REPORT, true, SETTLING",
        "SETTLING, AAB, -, STOP_OUTVOTED, false, SETTLING",
        "UNCHECKED, aB, -, YIELD, false, DIVERGED",
        "UNCHECKED, aBa, -, YIELD, false, DIVERGED",
        "UNCHECKED, aAB?, -, WARN, false, DISPUTED",
        "DISPUTED, aABB, -, STOP_OUTVOTED, false, DIVERGED",
        "UNCHECKED, Ab, leader, WARN, false, UNCHECKED",
        "IDLE, Ab, leader, REPORT, false, IDLE",
        "UNCHECKED, aAAB, -, STOP_OUTVOTED, false, SETTLING",
        "UNCHECKED, aAb, -, WARN, false, UNCHECKED",
        "IDLE, AAB, leader, STOP_OUTVOTED, false, IDLE",
        "IDLE, AB?, leader, REPORT, false, IDLE",
        "IDLE, AAB, -, NONE, false, IDLE",
        "IDLE, ABB, -, STOP_SELF, false, IDLE",
    })
    void decides(
            CheckState state,
            String hashes,
            String traits,
            CorruptionRules.Action action,
            boolean clearsAlarm,
            CheckState next) {
        assertThat(decide(state, hashes, traits)).isEqualTo(new CorruptionRules.Decision(action, clearsAlarm, next));
        for (CheckState any : CheckState.values()) {
            CheckState decided = decide(any, hashes, traits).next();
            assertThat(any.to(decided)).isEqualTo(decided);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "DISPUTED, SKIPPED",
        "DISPUTED, CONFIRMED",
        "DIVERGED, CONFIRMED",
        "CONFIRMED, UNCHECKED",
        "IDLE, CONFIRMED",
    })
    void rejectsInvalidTransition(CheckState from, CheckState to) {
        assertThatThrownBy(() -> from.to(to)).isInstanceOf(IllegalStateException.class);
    }

    private static CorruptionRules.Decision decide(CheckState state, String letters, String traits) {
        Map<Long, Integer> hashes = new HashMap<>();
        Set<Long> voters = new HashSet<>();
        for (int i = 0; i < letters.length(); i++) {
            int letter = letters.charAt(i);
            if (letter != '?') {
                hashes.put(i + 1L, Character.toUpperCase(letter));
            }
            if (!Character.isLowerCase(letter)) {
                voters.add(i + 1L);
            }
        }
        return CorruptionRules.decide(
                state,
                new CorruptionRules.Self(traits.contains("leader"), !voters.contains(1L)),
                new Findings(1, traits.contains("scan"), hashes, letters.length(), voters, traits.contains("missed")));
    }
}
