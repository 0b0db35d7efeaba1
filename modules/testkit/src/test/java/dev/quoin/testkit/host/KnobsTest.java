package dev.quoin.testkit.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.host.KnobSettings;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KnobsTest {
    @Test
    void settingsOverrideOnlyNamedKnobs() {
        KnobSettings knobs = KnobSettings.parse("a.trick=off, a.size = 12,\r");
        assertThat(knobs.isOn("a.trick")).isFalse();
        assertThat(knobs.isOn("a.other")).isTrue();
        assertThatThrownBy(knobs::requireAllAsked)
                .hasMessage("unknown knob \"a.size\" for -Dquoin.tuning: found a.other, a.trick");
        assertThat(knobs.number("a.size", 5)).isEqualTo(12);
        knobs.requireAllAsked();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "core.share-views",
                "rocksdb.direct-scan",
                "server.preload-libraries",
                "shared-log.gather-commands"
            })
    void acceptsKnobOfRemovedOptimization(String name) {
        assertThatCode(KnobSettings.parse(name + "=off")::requireAllAsked).doesNotThrowAnyException();
    }

    @Test
    void errorNamesInvalidSetting() {
        for (String setting : List.of("off", "=1", "a=", "a=-1", "a=1MiB", "a=2147483648")) {
            assertThatThrownBy(() -> KnobSettings.parse("b=1," + setting))
                    .isInstanceOf(ConfigException.class)
                    .hasMessageContaining('"' + setting + '"');
        }
    }

    @Test
    void eachSimulatedProcessGetsDifferentValues() {
        SimHost host = SimHost.alone(1);
        assertThat(valuesOfProcesses(host)).containsOnly(1000);
        host.drawKnobs();
        assertThat(valuesOfProcesses(host))
                .contains(0, 1000)
                .anyMatch(value -> value > 0 && value < 10)
                .anyMatch(value -> value > 1000);
    }

    private static List<Integer> valuesOfProcesses(SimHost host) {
        List<Integer> values = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            values.add(host.knobs().number("a.size", 1000));
            assertThat(host.knobs().number("a.size", 1000)).isEqualTo(values.getLast());
            host.kill();
        }
        return values;
    }
}
