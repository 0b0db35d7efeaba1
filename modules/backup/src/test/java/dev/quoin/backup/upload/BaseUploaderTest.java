package dev.quoin.backup.upload;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the schedule of hashes. */
class BaseUploaderTest {
    @ParameterizedTest
    @CsvSource({"0,6", "2,6", "4,3", "30,1"})
    void hashesALargeStoreLessOften(long gibibytes, int hashes) {
        assertThat(BaseUploader.hashesPerBase(gibibytes << 30)).isEqualTo(hashes);
    }
}
