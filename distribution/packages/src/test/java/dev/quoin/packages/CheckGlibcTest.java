package dev.quoin.packages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the check that a release runs on older systems. */
@EnabledOnOs(OS.LINUX)
class CheckGlibcTest {
    @TempDir
    private Path directory;

    @Test
    void acceptsVersionsUpToTheLimits() throws Exception {
        assertThat(check("GLIBC_2.3\0GLIBC_2.28\0GLIBC_2.2.5\0GLIBCXX_3.4.9\0GLIBCXX_3.4.25"))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"GLIBC_2.29", "GLIBC_2.100", "GLIBCXX_3.4.26"})
    void refusesANewerVersion(String version) {
        assertThatThrownBy(() -> check("GLIBC_2.3\0" + version + "\0GLIBC_2.17"))
                .hasMessageContaining("a library.so needs " + version);
    }

    private String check(String stringTable) throws Exception {
        Files.writeString(directory.resolve("a library.so"), "\177ELF\0" + stringTable + "\0");
        return Shell.run("./check-glibc", directory.toString());
    }
}
