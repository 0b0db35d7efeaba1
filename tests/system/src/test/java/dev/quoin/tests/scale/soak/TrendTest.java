package dev.quoin.tests.scale.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TrendTest {
    private static final Duration WARM_UP = Duration.ofMinutes(20);

    @ParameterizedTest
    @EnumSource
    void findsSlowLeakInOneMember(Resource resource) {
        assertThat(growing(resource, minute -> 100 + 0.4 * minute))
                .extracting(Trend::member, Trend::resource)
                .containsExactly(tuple("m2", resource));
    }

    @Test
    void findsLeakBeneathCompactionCycle() {
        assertThat(growing(Resource.DISK, minute -> 100 + 10 * (minute % 7) + 0.5 * minute))
                .hasSize(1);
    }

    @Test
    void findsLeakThatStartsLate() {
        assertThat(growing(Resource.HEAP, minute -> 100 + Math.max(0, minute - 80)))
                .hasSize(1);
    }

    @Test
    void acceptsGrowthDuringWarmUp() {
        assertThat(growing(Resource.RESIDENT, minute -> 20 * Math.min(minute, 20)))
                .isEmpty();
    }

    @Test
    void acceptsCompactionCycleAndSpike() {
        assertThat(growing(Resource.DISK, minute -> minute == 120 ? 5000 : 100 + 10 * (minute % 7)))
                .isEmpty();
    }

    @Test
    void rejectsRunThatEndsDuringWarmUp() {
        assertThatThrownBy(() -> Trend.of(samples(Resource.HEAP, _ -> 100), Duration.ofHours(3)))
                .hasMessageContaining("m1 has fewer than 2 samples");
    }

    private static List<Trend> growing(Resource resource, IntToDoubleFunction valueAtMinute) {
        return Trend.of(samples(resource, valueAtMinute), WARM_UP).stream()
                .filter(Trend::grows)
                .toList();
    }

    /** Returns two hours of samples of two members. All series are constant, except for one resource of m2. */
    private static List<Sample> samples(Resource resource, IntToDoubleFunction valueAtMinute) {
        Map<Resource, Double> constant = new EnumMap<>(Resource.class);
        List.of(Resource.values()).forEach(each -> constant.put(each, 100.0));
        List<Sample> samples = new ArrayList<>();
        for (int minute = 0; minute <= 120; minute++) {
            Map<Resource, Double> varying = new EnumMap<>(constant);
            varying.put(resource, valueAtMinute.applyAsDouble(minute));
            samples.add(new Sample(60L * minute, "m1", constant));
            samples.add(new Sample(60L * minute, "m2", varying));
        }
        return samples;
    }
}
