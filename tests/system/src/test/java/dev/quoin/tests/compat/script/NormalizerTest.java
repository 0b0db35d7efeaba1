package dev.quoin.tests.compat.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NormalizerTest {
    @ParameterizedTest
    @ValueSource(strings = {"5ab29d83a66e3b39", "ab29d83a66e3b39", "b29d83a66e3b39"})
    void masksIdWithItsPadding(String id) {
        Normalizer normalizer = new Normalizer();
        normalizer.name(id, "learner");
        assertThat(normalizer.normalize("", List.of("Member %16s added".formatted(id), "Member " + id + " added")))
                .containsOnly("Member <learner> added");
    }
}
