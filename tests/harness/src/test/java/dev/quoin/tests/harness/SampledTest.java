package dev.quoin.tests.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

class SampledTest {
    private static final List<String> RAN = new ArrayList<>();
    private static final DiscoverySelector ALL = DiscoverySelectors.selectClass(Cases.class);

    @Sampled
    static class Cases {
        @Test
        void first() {
            RAN.add("a");
        }

        @Test
        void second() {
            RAN.add("b");
        }

        @ParameterizedTest
        @ValueSource(strings = {"c", "d", "e"})
        void third(String name) {
            RAN.add(name);
        }
    }

    @Test
    void runsAllCasesByDefault() {
        assertThat(run(ALL, Map.of())).containsExactlyInAnyOrder("a", "b", "c", "d", "e");
    }

    @Test
    void runsEachCaseOnceInThreeTurns() {
        assertThat(run(ALL, Map.of("quoin.sample", "9"))).containsExactlyInAnyOrder("a", "d");
        assertThat(run(ALL, Map.of("quoin.sample", "10"))).containsExactly("c");
        assertThat(run(ALL, Map.of("quoin.sample", "11"))).containsExactlyInAnyOrder("b", "e");
    }

    @Test
    void runsCaseThatIsRetriedAlone() {
        assertThat(run(DiscoverySelectors.selectMethod(Cases.class, "second"), Map.of("quoin.sample", "11")))
                .containsExactly("b");
    }

    private static List<String> run(DiscoverySelector selector, Map<String, String> properties) {
        RAN.clear();
        LauncherFactory.create()
                .execute(LauncherDiscoveryRequestBuilder.request()
                        .selectors(selector)
                        .enableImplicitConfigurationParameters(false)
                        .configurationParameters(properties)
                        .build());
        return RAN;
    }
}
