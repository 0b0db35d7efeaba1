package dev.quoin.backup.upload;

import dev.quoin.api.host.Host;
import dev.quoin.backup.ObjectStore;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The options of continuous backup.
 *
 * @param objects the archive
 * @param host starts the threads that call the archive
 * @param interval the time between uploads of new commands
 * @param baseInterval the time between bases
 * @param retention how far back points stay restorable
 * @param bufferBytes the size of the buffer for commands that may not be in the archive yet
 * @param directory the directory that holds the member's own files
 * @param location identifies this copy of the data directory; it survives a restart, but not copying
 * @param url the archive's URL
 */
public record BackupOptions(
        ObjectStore objects,
        Host host,
        Duration interval,
        Duration baseInterval,
        Duration retention,
        long bufferBytes,
        Path directory,
        long location,
        URI url) {}
