package dev.quoin.core.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogFloorTest {
    private static final long DIRECTORY = 0x0102030405060708L;
    private static final LogFloor FLOOR = new LogFloor(DIRECTORY, 100, 3);

    @ParameterizedTest
    @CsvSource({"100, 3, false", "101, 4, false", "99, 3, true", "99, 4, true", "500, 2, true", "0, 0, true"})
    void refusesLogWithLowerLastIndexOrTerm(long lastIndex, long lastTerm, boolean refused) {
        assertThat(FLOOR.refuses(DIRECTORY, lastIndex, lastTerm)).isEqualTo(refused);
    }

    @Test
    void doesNotApplyToAnotherDataDirectory() {
        assertThat(FLOOR.refuses(DIRECTORY + 1, 1, 1)).isFalse();
        assertThat(LogFloor.ofReport(FLOOR.report(), DIRECTORY + 1)).isNull();
    }

    @Test
    void lateReportDoesNotLowerFloor() {
        LogFloor higher = new LogFloor(DIRECTORY, 101, 3);

        assertThat(FLOOR.raisedTo(higher)).isEqualTo(higher);
        assertThat(higher.raisedTo(FLOOR)).isEqualTo(higher);
    }

    @Test
    void reportHasDocumentedLayoutAndIsShorterThanMessageHeader() {
        LogFloor large = new LogFloor(DIRECTORY, 0x8091a2b3c4d5L, 0xf1f2f3f4L);

        assertThat(HexFormat.of().formatHex(large.report())).isEqualTo("02" + "05060708" + "8091a2b3c4d5" + "f1f2f3f4");
        assertThat(LogFloor.isReport(large.report())).isTrue();
        assertThat(LogFloor.ofReport(large.report(), DIRECTORY)).isEqualTo(large);
    }
}
