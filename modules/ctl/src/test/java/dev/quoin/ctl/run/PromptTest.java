package dev.quoin.ctl.run;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class PromptTest {
    private static String rest(ByteArrayInputStream input) {
        return new String(input.readAllBytes(), ISO_8859_1);
    }

    /** A terminal sends no EOF after a line, so reading beyond the word would block. */
    @Test
    void stopsReadingAtEndOfWord() throws IOException {
        ByteArrayInputStream input = new ByteArrayInputStream("secret\nmore".getBytes(ISO_8859_1));
        assertThat(Prompt.word(input)).isEqualTo("secret");
        assertThat(rest(input)).isEqualTo("more");
    }

    @Test
    void excludesWhitespaceFromWord() throws IOException {
        for (String line : new String[] {"secret", "  secret\n", "secret\r\n", "secret word\n", "\tsecret\t\n"}) {
            assertThat(Prompt.word(new ByteArrayInputStream(line.getBytes(ISO_8859_1))))
                    .isEqualTo("secret");
        }
        assertThat(Prompt.word(new ByteArrayInputStream("\nsecret".getBytes(ISO_8859_1))))
                .isEmpty();
        assertThat(Prompt.word(new ByteArrayInputStream(new byte[0]))).isEmpty();
    }
}
