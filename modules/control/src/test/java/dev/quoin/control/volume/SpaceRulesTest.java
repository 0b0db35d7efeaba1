package dev.quoin.control.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.control.view.Views;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which NOSPACE alarms hold. */
class SpaceRulesTest {
    @ParameterizedTest
    @CsvSource({
        "full, false, ALARM",
        "full ok ok, true, STEP_ASIDE",
        "full ok low, false, ALARM",
        "full ok full, false, ALARM",
        "full ok down learner, false, ALARM",
        "full ok unknown, false, WAIT",
        "full ok unknown, true, ALARM",
        "full down unknown, false, ALARM",
        "full+learner full, false, STEP_ASIDE",
    })
    void fullMemberRaisesAlarmOnlyWithoutAMajority(String members, boolean isRaised, SpaceRules.Response expected) {
        assertThat(SpaceRules.decide(Views.of(members), isRaised)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "ok down ok, true",
        "ok full ok, true",
        "ok full low, false",
        "ok unknown ok, false",
        "ok ok ok, false",
    })
    void leaderClearsAlarmThatItsOwnerCannotClear(String members, boolean expected) {
        assertThat(SpaceRules.isAbandoned(Views.of(members), 2)).isEqualTo(expected);
    }
}
