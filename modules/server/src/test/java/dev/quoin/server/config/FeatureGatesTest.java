package dev.quoin.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class FeatureGatesTest {
    @Test
    void compactHashCheckIsEnabledByDefault() {
        assertThat(isOn("")).isTrue();
        assertThat(isOn("CompactHashCheck=true")).isTrue();
        assertThat(isOn("LeaseCheckpoint=true, CompactHashCheck=false")).isFalse();
        assertThat(isOn("LeaseCheckpoint=T,CompactHashCheck=0")).isFalse();
    }

    /** The help lists the enabled gates before the disabled ones. */
    @Test
    void helpListsAllConfigurableGates() {
        String help = NodeKeys.spec().key("feature-gates").orElseThrow().description();
        int on = help.indexOf("Off: ");
        for (String gate : FeatureGates.all().keySet()) {
            int at = help.indexOf(gate);
            boolean isOn = FeatureGates.parse("").isOn(gate);
            assertThat(at >= 0).as(gate).isEqualTo(canBeSwitched(gate));
            assertThat(at < 0 || at < on == isOn).as(gate).isTrue();
        }
    }

    private static boolean canBeSwitched(String gate) {
        try {
            return FeatureGates.parse(gate + "=true").isOn(gate)
                    && !FeatureGates.parse(gate + "=false").isOn(gate);
        } catch (UsageException e) {
            return false;
        }
    }

    @Test
    void theInitialCheckIsOffUnlessSwitchedOn() {
        assertThat(FeatureGates.parse("").isOn(FeatureGates.INITIAL_CORRUPT_CHECK))
                .isFalse();
        assertThat(FeatureGates.parse("InitialCorruptCheck=true").isOn(FeatureGates.INITIAL_CORRUPT_CHECK))
                .isTrue();
    }

    @Test
    void acceptsNonBlockingDefrag() {
        assertThat(FeatureGates.parse("NonBlockingDefrag=true").isOn("NonBlockingDefrag"))
                .isTrue();
    }

    @Test
    void stageGateSetsGatesThatAreNotNamed() {
        FeatureGates alpha = FeatureGates.parse("CompactHashCheck=false,AllAlpha=true");
        assertThat(alpha.isOn(FeatureGates.INITIAL_CORRUPT_CHECK)).isTrue();
        assertThat(alpha.isOn(FeatureGates.COMPACT_HASH_CHECK)).isFalse();
        FeatureGates beta = FeatureGates.parse("AllBeta=false");
        assertThat(beta.isOn(FeatureGates.FAST_LEASE_KEEP_ALIVE)).isFalse();
        assertThat(beta.isOn(FeatureGates.COMPACT_HASH_CHECK)).isTrue();
    }

    @Test
    void reportsSameStagesAsEtcd() {
        assertThat(FeatureGates.all())
                .containsEntry("FastLeaseKeepAlive", "BETA")
                .containsEntry("PriorityRequest", "ALPHA");
    }

    @Test
    void rejectsUnknownAndMalformedGates() {
        assertThatThrownBy(() -> FeatureGates.parse("Nonsense=true"))
                .isInstanceOf(UsageException.class)
                .hasMessage("invalid value \"Nonsense=true\" for --feature-gates: unrecognized feature gate: Nonsense");
        assertThatThrownBy(() -> FeatureGates.parse("CompactHashCheck"))
                .hasMessageContaining("missing bool value for CompactHashCheck");
        assertThatThrownBy(() -> FeatureGates.parse("CompactHashCheck=maybe"))
                .hasMessageContaining("invalid value of CompactHashCheck=maybe");
    }

    @Test
    void reportsGateThatHasNoEffect() {
        FeatureGates gates = FeatureGates.parse("LeaseCheckpoint=false,NonBlockingDefrag=true");

        assertThat(gates.isOn("LeaseCheckpoint")).isTrue();
        assertThat(gates.ignored()).containsOnlyKeys("LeaseCheckpoint=false");
    }

    private static boolean isOn(String text) {
        return FeatureGates.parse(text).isOn(FeatureGates.COMPACT_HASH_CHECK);
    }
}
