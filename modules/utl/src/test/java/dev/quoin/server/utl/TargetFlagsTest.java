package dev.quoin.server.utl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.server.config.UsageException;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TargetFlagsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-01-31T12:00:00Z",
                "2026-01-31t12:00z",
                "2026-01-31T17:30:00.000000+0530",
                "2026-01-31 17:30:00+05:30",
                "2026-01-31T04:00:00,000000000-08:00",
                "2026-01-31 13:00:00 +0100",
                "2026-01-31 13:00:00+01",
                "2026-01-31 12:00:00 UTC"
            })
    void readsTimesAsLogsAndToolsPrintThem(String text) {
        assertThat(TargetFlags.time(text))
                .isEqualTo(Instant.parse("2026-01-31T12:00:00Z").toEpochMilli());
    }

    @ParameterizedTest
    @ValueSource(strings = {"2026-01-31 12:00:00", "2026-02-30T12:00:00Z", "2026-01-31T12:00:00+25", "-10m ago", ""})
    void rejectsAmbiguousAndInvalidTimes(String text) {
        assertThatThrownBy(() -> TargetFlags.time(text))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining("2026-01-31T12:00:00Z");
    }
}
