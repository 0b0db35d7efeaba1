package dev.quoin.tests.torture.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LeaderTroubleTest {
    private static final long NOW = 10;

    private final LeaderTrouble trouble = new LeaderTrouble(() -> NOW, () -> {});

    @Test
    void diskFaultAffectsOnlyOtherMembers() {
        trouble.diskFaultBegins("m1");
        trouble.logged("m1", "member is stalled and avoids leadership");

        assertThat(trouble.affected("m1", 0)).isFalse();
        assertThat(trouble.affected("m2", NOW + 1)).isTrue();
    }

    @Test
    void faultDoesNotAffectReadsAfterRecovery() {
        trouble.faultBegins();
        trouble.recovered();

        assertThat(trouble.affected("m1", NOW - 1)).isTrue();
        assertThat(trouble.affected("m1", NOW + 1)).isFalse();
    }

    @Test
    void electionWithoutFaultAffectsAllMembers() {
        trouble.logged("m1", "began an election");

        assertThat(trouble.affected("m1", NOW - 1)).isTrue();
        assertThat(trouble.affected("m2", NOW - 1)).isTrue();
    }
}
