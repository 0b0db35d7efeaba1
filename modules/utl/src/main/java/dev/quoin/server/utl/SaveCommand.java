package dev.quoin.server.utl;

import dev.quoin.api.host.Sealing;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.api.support.Fsync;
import dev.quoin.api.support.PrivateFiles;
import dev.quoin.cli.command.Command;
import dev.quoin.cli.command.Flag;
import dev.quoin.cli.print.Progress;
import dev.quoin.core.etcdformat.Backup;
import dev.quoin.core.peer.RollbackGuard;
import dev.quoin.seal.KeySealing;
import dev.quoin.seal.KeySource;
import dev.quoin.seal.SealedOutput;
import dev.quoin.server.config.UsageException;
import dev.quoin.server.data.DataDirectory;
import dev.quoin.server.data.MemberFile;
import dev.quoin.server.data.StoreHome;
import dev.quoin.server.data.StoreOpener;
import dev.quoin.server.host.FileDisk;
import dev.quoin.server.plugin.Kind;
import dev.quoin.server.tool.ToolArguments;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** {@code snapshot save}: saves a snapshot of a stopped member. For a running member, use quoinctl. */
final class SaveCommand {
    private static final String KEYS = "encrypt-with";

    /** The flag for the keys of a new snapshot. */
    static final Flag ENCRYPT_WITH =
            Flag.string(KEYS, "", "file with keys; the first one encrypts the snapshot, in place of the source's key");

    private SaveCommand() {}

    static Command command(ToolContext with) {
        return new Command(
                        "save",
                        "FILE --data-dir DIR [--encrypt-with KEYFILE | --plaintext]",
                        "Saves a snapshot of a stopped member, including the writes that are only in its log.")
                .flags(MemberFlags.DATA_DIR, ENCRYPT_WITH, Plaintext.FLAG)
                .flags(ReplayedStore.flags())
                .flags(MemberFlags.encryption())
                .flags(BackendSettings.CONFIG_FILE)
                .flags(BackendSettings.flags(with.plugins()))
                .does(arguments -> run(with, new ToolArguments(arguments)));
    }

    private static void run(ToolContext with, ToolArguments given) {
        Path dataDir = given.required("data-dir");
        Path file = given.only("snapshot save requires exactly one argument");
        MemberFile member = DataDirectory.identityAt(dataDir);
        StorageBackendProvider backend =
                with.plugins().choose(Kind.BACKEND, StorageBackendProvider.class, member.backend());
        Sealing source = MemberFlags.sealing(given);
        Sealing output = outputSealing(given, source);
        StoreOpener opener = new BackendSettings(with, given).opener(backend, source, member.identity());
        FileWork.done(() -> {
            try (DataDirectory directory = DataDirectory.openForTool(dataDir);
                    StorageBackend store = NewMember.openForReading(directory, opener);
                    ReplayedStore replayed = new ReplayedStore(with, given, member, store, file)) {
                requireNoVerdict(new MissingWrites(with, given), directory, source);
                save(
                        replayed.state(),
                        file,
                        output,
                        Progress.elapsed(with.messages(), "saving " + dataDir),
                        with.out());
            }
        });
    }

    private static void requireNoVerdict(MissingWrites missing, DataDirectory directory, Sealing sealing)
            throws IOException {
        if (StoreHome.isDiverged(directory.store())) {
            missing.report("the member has diverged from its cluster");
        }
        if (RollbackGuard.hasSavedVerdict(new FileDisk(true, sealing), directory.floors())) {
            missing.report("the member was rolled back, and has not caught up");
        }
    }

    /** Returns the encryption of a new snapshot, which is that of its source unless a flag chooses another. */
    static Sealing outputSealing(ToolArguments given, Sealing source) {
        Path keys = given.path(KEYS);
        if (keys == null) {
            return Plaintext.isWanted(given) ? Sealing.NONE : source;
        }
        if (Plaintext.isWanted(given)) {
            throw new UsageException("--" + KEYS + " and --plaintext are mutually exclusive");
        }
        return KeySealing.on(KeySource.file(keys));
    }

    /** Writes a snapshot file atomically, and closes the progress bar. */
    static void save(StorageBackend store, Path file, Sealing sealing, Progress progress, PrintStream out)
            throws IOException {
        Path part = file.resolveSibling(file.getFileName() + ".part");
        // Scratch files are as confidential as the snapshot, so they get its encryption and a private directory.
        Path scratch = Files.createTempDirectory(file.toAbsolutePath().getParent(), "quoin-scratch");
        long revision;
        try (progress;
                Backup backup = Backup.of(store, new FileDisk(false, sealing), scratch)) {
            write(backup, part, sealing, progress);
            progress.erase();
            Fsync.rename(part, file);
            revision = backup.revision();
        } finally {
            Files.deleteIfExists(part);
            Files.deleteIfExists(scratch);
        }
        // A failed write ends the process, so it must follow the cleanup.
        out.println("Snapshot saved at " + file + ", revision " + revision);
    }

    private static void write(Backup backup, Path part, Sealing keys, Progress progress) throws IOException {
        // A leftover file would keep its mode.
        Files.deleteIfExists(part);
        try (FileChannel target = PrivateFiles.open(part, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            SealedOutput sealed = keys.isOn() ? SealedOutput.begin(target, keys) : null;
            long written = 0;
            for (ByteBuffer chunk = backup.next(); chunk != null; chunk = backup.next()) {
                written += chunk.remaining();
                if (sealed == null) {
                    writeAll(target, chunk);
                } else {
                    sealed.write(chunk);
                }
                progress.show(written, backup.size());
            }
            if (sealed != null) {
                sealed.finish();
            }
            target.force(true);
        }
    }

    private static void writeAll(FileChannel target, ByteBuffer chunk) throws IOException {
        while (chunk.hasRemaining()) {
            target.write(chunk);
        }
    }
}
