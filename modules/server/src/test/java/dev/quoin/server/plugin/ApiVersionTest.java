package dev.quoin.server.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the plugin compatibility guarantee in VERSIONING.md. */
class ApiVersionTest {
    @ParameterizedTest
    @CsvSource({"0,1,true", "0,2,true", "0,0,false", "0,3,false", "1,0,false"})
    void aPluginRunsOnItsVersionAndOnEveryLaterOne(int major, int minor, boolean runs) {
        ApiVersion built = new ApiVersion(major, minor);
        assertThat(new ApiVersion(0, 2).runs(built)).isEqualTo(runs);
        assertThat(new ApiVersion(1, 0).runs(built)).isEqualTo(runs || minor == 3 || major == 1);
    }
}
