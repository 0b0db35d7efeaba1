package dev.quoin.server.utl;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.host.DiskFile;
import dev.quoin.cli.command.Flag;
import dev.quoin.seal.KeySource;
import dev.quoin.seal.MasterKeys;
import dev.quoin.seal.SealedFile;
import dev.quoin.server.host.FileDisk;
import dev.quoin.server.tool.ToolArguments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Snapshots that tools read. They may be encrypted. */
final class SnapshotInput {
    private static final String KEYS = "decrypt-with";

    /** The flag for the key file of an encrypted snapshot. */
    static final Flag FLAG = Flag.string(KEYS, "", "the keys of a snapshot that was saved with --encrypt-with");

    private final Path file;
    private final ToolArguments given;

    /** Read once, because the key file may be a pipe. */
    private @Nullable MasterKeys masterKeys;

    SnapshotInput(Path file, ToolArguments given) {
        this.file = file;
        this.given = given;
    }

    /** Opens a snapshot. An encrypted snapshot is decrypted as it is read; the plaintext is never written to disk. */
    static DiskFile open(Path file, ToolArguments given) throws IOException {
        return new SnapshotInput(file, given).open();
    }

    /** Opens the snapshot. Each thread needs its own result. */
    synchronized DiskFile open() throws IOException {
        Path keys = given.path(KEYS);
        if (Files.isDirectory(file)) {
            throw ExitStyle.refusal(
                    "read " + file + ": is a directory", file + " is a directory, expected a snapshot or a database");
        }
        DiskFile opened = new FileDisk().openForRead(file);
        try {
            if (!SealedFile.isSealed(opened)) {
                requireUnpacked(file, opened);
                return opened;
            }
            if (keys == null) {
                throw new ConfigException(file + " is an encrypted snapshot: pass its key file with --decrypt-with");
            }
            if (masterKeys == null) {
                masterKeys = KeySource.file(keys);
            }
            return SealedFile.open(file, opened, masterKeys);
        } catch (IOException | RuntimeException e) {
            opened.close();
            throw e;
        }
    }

    /**
     * Rejects a compressed file. If the tool was invoked as etcdutl, this check is skipped, so that the file fails
     * later with the same error as in etcdutl.
     */
    private static void requireUnpacked(Path file, DiskFile opened) throws IOException {
        String format = ExitStyle.isEtcds() ? null : ArchiveFormat.format(opened);
        if (format != null) {
            throw new ConfigException(file + " is compressed or archived (" + format + "): unpack it first");
        }
    }
}
