package dev.quoin.tests.compat.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NormalizerTest {
    @ParameterizedTest
    @ValueSource(strings = {"5ab29d83a66e3b39", "ab29d83a66e3b39", "b29d83a66e3b39"})
    void masksIdWithItsPadding(String id) {
        Normalizer normalizer = new Normalizer();
        normalizer.name(Long.parseUnsignedLong(id, 16), "learner");
        assertThat(normalizer.normalize("", List.of("Member %16s added".formatted(id), "Member " + id + " added")))
                .containsOnly("Member <learner> added");
    }

    @ParameterizedTest
    @ValueSource(strings = {"5a2dc14c15cd9e98", "2dc14c15cd9e98", "15cd9e98"})
    void masksLeaseIdInElectionKey(String id) {
        assertThat(new Normalizer().normalize("", List.of("boss/" + id, "leased/1")))
                .containsExactly("boss/<lease>", "leased/1");
    }

    @Test
    void masksDecimalIdOfAtMost16Digits() {
        Normalizer normalizer = new Normalizer();
        normalizer.name(new Step.Capture("lease", "ID ([0-9]+)").parseId("1234567890123456"), "lease");
        assertThat(normalizer.normalize("", List.of("ID 1234567890123456", "ID 000462d53c8abac0")))
                .containsOnly("ID <lease>");
    }
}
