package dev.quoin.core.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.core.health.Condition.Leader;
import dev.quoin.core.health.Condition.State;
import org.junit.jupiter.api.Test;

/** The error that a member's status shows. */
class ConditionTest {
    @Test
    void stoppingMemberSaysSoWhileItHandsOverLeadership() {
        assertThat(new Condition(State.LEADERLESS, 0, Leader.MISSING, false, false, true).error())
                .isEqualTo("etcdserver: this member is shutting down");
        assertThat(new Condition(State.LEADERLESS, 0, Leader.MISSING, false, false, false).error())
                .isEmpty();
    }
}
