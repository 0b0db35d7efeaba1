package dev.quoin.server.assemble;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NewTreeTest {
    @Test
    void stampsALinkButNotItsTarget(@TempDir Path directory) throws IOException {
        Path target = Files.createFile(directory.resolve("target"));
        Path home = Files.createDirectory(directory.resolve("tree"));
        Path link = Files.createSymbolicLink(home.resolve("link"), target);
        new NewTree(directory.resolve("source"), home, false).stamp();
        assertThat(Files.getLastModifiedTime(link, LinkOption.NOFOLLOW_LINKS))
                .isEqualTo(Files.getLastModifiedTime(home))
                .isNotEqualTo(Files.getLastModifiedTime(target));
    }

    @ParameterizedTest
    @CsvSource({"plugin, rw-------, rw-------", "plugin, rw-rw-r--, rw-r--r--", "staging/download, rw-------, rw-r--r--"
    })
    void privatePluginFileStaysPrivate(String place, String before, String after, @TempDir Path directory)
            throws IOException {
        Path plugin = directory.resolve(place);
        create(plugin.resolve("environment"), before);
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
        create(source.resolve(name), "rw-r-----");
        Path home = directory.resolve("staging/tree");
        NewTree tree = new NewTree(source, home, false);
        tree.copy(source, home, true);
        tree.stamp();
        assertThat(Files.getPosixFilePermissions(home.resolve(name))).isEqualTo(PosixFilePermissions.fromString(after));
    }

    @ParameterizedTest
    @CsvSource({
        "parent/plugin/secrets, rwx------, rw-------",
        "parent/plugin/secrets, rwxr-x---, rw-r-----",
        "parent/plugin, rwx------, rw-------",
        "parent, rwx------, rw-r--r--"
    })
    void fileInPrivateDirectoryBecomesPrivate(String hidden, String mode, String after, @TempDir Path directory)
            throws IOException {
        create(directory.resolve("parent/plugin/secrets/key"), "rw-r--r--");
        Files.setPosixFilePermissions(directory.resolve(hidden), PosixFilePermissions.fromString(mode));
        Path copy = assemble(directory, "parent/plugin", false);
        assertThat(mode(copy.resolve("secrets/key"))).isEqualTo(after);
        // A member that runs as another user must still reach the plugin's jars.
        assertThat(mode(copy)).isEqualTo("rwxr-xr-x");
    }

    @Test
    void fileBehindLinkToPrivateDirectoryBecomesPrivate(@TempDir Path directory) throws IOException {
        create(directory.resolve("vault/tls/key"), "rw-r--r--");
        Files.setPosixFilePermissions(directory.resolve("vault"), PosixFilePermissions.fromString("rwx------"));
        Path conf = Files.createDirectories(directory.resolve("source/conf"));
        Files.createSymbolicLink(conf.resolve("tls"), directory.resolve("vault/tls"));
        assertThat(mode(assemble(directory, "source/conf", true).resolve("tls/key")))
                .isEqualTo("rw-------");
    }

    @ParameterizedTest
    @CsvSource({
        "conf, quoin.yaml, rw-r--r--, rw-------",
        "deploy, systemd/member.env, rw-r--r--, rw-------",
        "deploy, systemd/member.env, rw-------, rw-r--r--"
    })
    void templateStaysPrivateUnlessTheUmaskHidEveryFile(
            String top, String name, String others, String after, @TempDir Path directory) throws IOException {
        create(directory.resolve("source/LICENSE"), others);
        create(directory.resolve("source").resolve(top).resolve(name), "rw-------");
        assertThat(mode(assemble(directory, "source/" + top, true).resolve(name)))
                .isEqualTo(after);
    }

    private static Path assemble(Path directory, String source, boolean bundled) throws IOException {
        Path home = directory.resolve("staging/tree");
        NewTree tree = new NewTree(directory.resolve("source"), home, false);
        tree.copy(directory.resolve(source), home.resolve("copy"), bundled);
        tree.stamp();
        return home.resolve("copy");
    }

    /** Creates a file, and parents whose permissions do not depend on the umask. */
    private static void create(Path file, String mode) throws IOException {
        createPublicDirectory(file.getParent());
        Files.setPosixFilePermissions(Files.createFile(file), PosixFilePermissions.fromString(mode));
    }

    private static void createPublicDirectory(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            createPublicDirectory(directory.getParent());
            Files.setPosixFilePermissions(
                    Files.createDirectory(directory), PosixFilePermissions.fromString("rwxr-xr-x"));
        }
    }

    private static String mode(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }
}
