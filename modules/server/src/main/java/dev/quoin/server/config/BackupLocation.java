package dev.quoin.server.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Examines where a member's data and a directory archive are stored. */
final class BackupLocation {
    private static final Logger LOG = LoggerFactory.getLogger(BackupLocation.class);
    private static final Path MACHINE_ID = Path.of("/etc/machine-id");

    private BackupLocation() {}

    /**
     * Returns a number that differs for a copy of a data directory. A clone of a whole volume differs only on a machine
     * with another ID.
     */
    static long of(Path dataDir) {
        Path identity = dataDir.resolve("member/identity");
        try {
            // The device number is left out, because it can change at a reboot.
            String facts =
                    Files.getAttribute(identity, "unix:ino") + " " + Files.getAttribute(identity, "creationTime") + " "
                            + (Files.isRegularFile(MACHINE_ID) && Files.isReadable(MACHINE_ID)
                                    ? Files.readString(MACHINE_ID)
                                    : "");
            return UUID.nameUUIDFromBytes(facts.getBytes(UTF_8)).getLeastSignificantBits();
        } catch (IOException | UnsupportedOperationException e) {
            LOG.debug("cannot identify {}: {}", identity, e.toString());
            return 0;
        }
    }

    /** Warns of an archive that would be lost with this machine. Does not wait, because a network volume may hang. */
    static void warnIfLocal(URI archive, Path dataDir) {
        if ("file".equals(archive.getScheme())) {
            Thread.ofPlatform().daemon().name("backup-volume").start(() -> {
                if (isLocal(Path.of(archive.getPath()), dataDir)) {
                    LOG.atWarn()
                            .addKeyValue("url", archive)
                            .log("the backup is on the root or data volume, and would be lost with this machine:"
                                    + " mount a volume there that all members share");
                }
            });
        }
    }

    static boolean isLocal(Path archive, Path dataDir) {
        Path existing = archive;
        while (Files.notExists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        try {
            Object device = device(existing);
            return device.equals(device(dataDir)) || device.equals(device(Path.of("/")));
        } catch (IOException | UnsupportedOperationException e) {
            // The uploader reports an archive that it cannot use.
            return false;
        }
    }

    private static Object device(Path path) throws IOException {
        return Files.getAttribute(path, "unix:dev");
    }
}
