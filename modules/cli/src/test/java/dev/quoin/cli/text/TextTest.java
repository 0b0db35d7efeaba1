package dev.quoin.cli.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests Go-compatible parsing and formatting. */
class TextTest {
    @ParameterizedTest
    @CsvSource({
        "0s, 0",
        "1ns, 1",
        "1.5\u00c2\u00b5s, 1500",
        "1.5ms, 1500000",
        "2s, 2000000000",
        "1m0.5s, 60500000000",
        "1h0m0s, 3600000000000"
    })
    void durationsRoundTrip(String text, long nanos) {
        assertThat(GoDuration.format(Duration.ofNanos(nanos))).isEqualTo(text);
        assertThat(GoDuration.parse(text)).isEqualTo(Duration.ofNanos(nanos));
    }

    @ParameterizedTest
    @CsvSource({
        "'', invalid duration \"\"",
        "5, missing unit in duration \"5\"",
        "5x, unknown unit \"x\" in duration \"5x\"",
        ".s, invalid duration \".s\"",
        "9999999999h, invalid duration \"9999999999h\""
    })
    void rejectsInvalidDurationWithGoMessage(String text, String message) {
        assertThatThrownBy(() -> GoDuration.parse(text)).hasMessage("time: " + message);
    }

    @Test
    void quotingPreservesEveryByte() {
        StringBuilder all = new StringBuilder("plain \"quoted\" \\ " + Raw.ofText("ü €"));
        for (char each = 0; each < 256; each++) {
            all.append(each);
        }
        String quoted = GoQuote.quote(all.toString());
        assertThat(GoQuote.unquote(quoted)).isEqualTo(new GoQuote.Unquoted(all.toString(), quoted.length()));
        assertThat(GoQuote.unquote("\"open")).isNull();
        assertThat(GoQuote.unquote("\"\\q\"")).isNull();
    }

    @ParameterizedTest
    @CsvSource({"9, 9 B", "20480, 20 kB", "999999, 1000 kB", "2147483648, 2.1 GB", "-1, 18 EB"})
    void formatsSizesInSiUnits(long bytes, String text) {
        assertThat(HumanBytes.format(bytes)).isEqualTo(text);
    }
}
