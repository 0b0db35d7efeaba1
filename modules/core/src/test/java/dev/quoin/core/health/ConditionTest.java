package dev.quoin.core.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.core.health.Condition.Leader;
import dev.quoin.core.health.Condition.State;
import org.junit.jupiter.api.Test;

class ConditionTest {
    @Test
    void stoppingMemberSaysSoWhileItHandsOverLeadership() {
        assertThat(new Condition(State.LEADERLESS, 0, Leader.MISSING, false, false, true).error())
                .isEqualTo("etcdserver: this member is shutting down");
        assertThat(new Condition(State.LEADERLESS, 0, Leader.MISSING, false, false, false).error())
                .isEmpty();
    }

    @Test
    void lostLeaderCutsOffOnlyAnImpairedMemberThatNeedsAQuorum() {
        Condition impaired = new Condition(State.IMPAIRED, 0, Leader.LOST, false, false, false);
        Condition leaderless = new Condition(State.LEADERLESS, 100, Leader.LOST, false, false, false);

        assertThat(impaired.staysCutOff(true)).isTrue();
        assertThat(impaired.staysCutOff(false)).isFalse();
        assertThat(impaired.withLeader(true).staysCutOff(true)).isFalse();
        assertThat(leaderless.staysCutOff(true)).isFalse();
    }
}
