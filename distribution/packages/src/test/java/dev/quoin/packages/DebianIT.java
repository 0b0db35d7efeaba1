package dev.quoin.packages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installs, uses, upgrades and removes the Debian package in an overlay of the root file system. */
class DebianIT {
    @TempDir
    private Path folder;

    @Test
    void installUpgradeAndRemovalPreserveData() throws Exception {
        assumeTrue(Shell.isRoot(), "chroot requires root");
        assumeTrue(Files.exists(Path.of("/usr/bin/dpkg")), "packages are for Debian");
        String said = Shell.run(
                Shell.script("copied-root"),
                folder.toString(),
                Shell.script("install"),
                Shell.built(".deb").toString());
        assertThat(said).contains("/var/lib/quoin and its user were kept");
    }
}
