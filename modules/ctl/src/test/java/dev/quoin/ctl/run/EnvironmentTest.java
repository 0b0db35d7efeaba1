package dev.quoin.ctl.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class EnvironmentTest {
    @Test
    void stripsTrailingLineEndings() {
        assertThat(Environment.withoutLineEnd("true\r")).isEqualTo("true");
        assertThat(Environment.withoutLineEnd("/etc/ca.pem\r\n")).isEqualTo("/etc/ca.pem");
        assertThat(Environment.withoutLineEnd("a\rb ")).isEqualTo("a\rb ");
        assertThat(Environment.withoutLineEnd("\r")).isEmpty();
    }
}
