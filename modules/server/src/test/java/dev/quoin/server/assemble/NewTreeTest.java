package dev.quoin.server.assemble;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NewTreeTest {
    @ParameterizedTest
    @CsvSource({"plugin, rw-------, rw-------", "plugin, rw-rw-r--, rw-r--r--", "staging/download, rw-------, rw-r--r--"
    })
    void privatePluginFileStaysPrivate(String place, String before, String after, @TempDir Path directory)
            throws IOException {
        Path plugin = Files.createDirectories(directory.resolve(place));
        Files.setPosixFilePermissions(
                Files.createFile(plugin.resolve("environment")), PosixFilePermissions.fromString(before));
        Path home = directory.resolve("staging/tree");
        NewTree tree = new NewTree(directory.resolve("source"), home, false);
        tree.copy(plugin, home.resolve("plugin"), false);
        tree.stamp();
        assertThat(Files.getPosixFilePermissions(home.resolve("plugin/environment")))
                .isEqualTo(PosixFilePermissions.fromString(after));
    }

    /** The files that Quoin ships get their permissions only from the umask with which they were unpacked. */
    @ParameterizedTest
    @CsvSource({"conf/tls/server.key, rw-r-----", "conf/quoin.yaml, rw-r--r--", "lib/defaults, rw-r--r--"})
    void privateFileInConfStaysPrivate(String name, String after, @TempDir Path directory) throws IOException {
        Path source = directory.resolve("source");
        Files.createDirectories(source.resolve(name).getParent());
        Files.setPosixFilePermissions(
                Files.createFile(source.resolve(name)), PosixFilePermissions.fromString("rw-r-----"));
        Path home = directory.resolve("staging/tree");
        NewTree tree = new NewTree(source, home, false);
        tree.copy(source, home, true);
        tree.stamp();
        assertThat(Files.getPosixFilePermissions(home.resolve(name))).isEqualTo(PosixFilePermissions.fromString(after));
    }
}
