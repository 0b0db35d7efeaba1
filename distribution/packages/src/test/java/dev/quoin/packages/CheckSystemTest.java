package dev.quoin.packages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the errors that the launcher reports when the bundled Java runtime cannot run. */
class CheckSystemTest {
    private static final String MISSING = "/lib/ld-of-nobody.so";
    private static final String PRESENT = "/bin/sh";

    @TempDir
    private Path folder;

    private String machine = "";

    @BeforeEach
    void detectArchitecture() throws Exception {
        assumeTrue(System.getProperty("os.name").equals("Linux"), "distributions are for Linux");
        machine = Shell.run("uname", "-m").strip();
    }

    @Test
    void reportsWrongArchitecture() {
        assertThatThrownBy(() -> check("sparc64 " + MISSING))
                .hasMessageContaining("is for sparc64, and this machine is " + machine + ": use the one");
    }

    @Test
    void reportsMissingGlibc() {
        assertThatThrownBy(() -> check(machine + " " + MISSING))
                .hasMessageContaining("needs glibc")
                .hasMessageContaining("remove " + folder + "/runtime");
    }

    @Test
    void reportsOutdatedGlibc() {
        assertThatThrownBy(() -> check(machine + " " + PRESENT + " 2.999"))
                .hasMessageContaining("needs glibc 2.999, and this system has 2.");
    }

    @Test
    void printsNothingOnSupportedSystem() throws Exception {
        assertThat(check(machine + " " + PRESENT + " 2.1")).isEmpty();
    }

    private String check(String needs) throws Exception {
        Files.createDirectories(folder.resolve("lib"));
        Files.write(folder.resolve("lib/machine"), List.of(needs));
        return Shell.run("sh", "../src/assembly/bin/check-system", folder.toString());
    }
}
