package dev.quoin.ctl.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ArgifyTest {
    @Test
    void splitsLineIntoWords() {
        assertThat(Argify.words("put \"a b\" 'c \\n d' e\\f \"\\x41\\n\""))
                .isEqualTo(List.of("put", "a b", "c \\n d", "e\\f", "A\n"));
        assertThat(Argify.words("get \"\\q\"")).isNull();
    }
}
