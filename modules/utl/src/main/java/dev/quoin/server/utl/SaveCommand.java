package dev.quoin.server.utl;

import dev.quoin.api.host.Sealing;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.api.support.Fsync;
import dev.quoin.cli.command.Command;
import dev.quoin.cli.command.Flag;
import dev.quoin.cli.print.Progress;
import dev.quoin.core.etcdformat.Backup;
import dev.quoin.seal.KeySealing;
import dev.quoin.seal.KeySource;
import dev.quoin.seal.SealedOutput;
import dev.quoin.server.data.DataDirectory;
import dev.quoin.server.data.MemberFile;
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
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** {@code snapshot save}: saves a snapshot of a stopped member. For a running member, use quoinctl. */
final class SaveCommand {
    private SaveCommand() {}

    static Command command(ToolContext with) {
        return new Command(
                        "save",
                        "FILE --data-dir DIR [--encrypt-with KEYFILE]",
                        "Saves a snapshot of a stopped member, including the writes that are only in its log.")
                .flags(
                        MemberFlags.DATA_DIR,
                        Flag.string("encrypt-with", "", "file with keys; the first one encrypts the snapshot"))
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
        StoreOpener opener =
                new BackendSettings(with, given).opener(backend, MemberFlags.sealing(given), member.identity());
        FileWork.done(() -> {
            try (DataDirectory directory = DataDirectory.openForTool(dataDir);
                    StorageBackend store = NewMember.openForReading(directory, opener);
                    ReplayedStore replayed = new ReplayedStore(with, given, member, store, file)) {
                save(
                        replayed.state(),
                        file,
                        given.path("encrypt-with"),
                        Progress.elapsed(with.messages(), "saving " + dataDir),
                        with.out());
            }
        });
    }

    /** Writes a snapshot file atomically, and closes the progress bar. */
    static void save(StorageBackend store, Path file, @Nullable Path keys, Progress progress, PrintStream out)
            throws IOException {
        Path part = file.resolveSibling(file.getFileName() + ".part");
        Sealing sealing = keys == null ? Sealing.NONE : KeySealing.on(KeySource.file(keys));
        // Scratch files are as confidential as the snapshot, so they get its encryption and a private directory.
        Path scratch = Files.createTempDirectory(file.toAbsolutePath().getParent(), "quoin-scratch");
        try (progress;
                Backup backup = Backup.of(store, new FileDisk(false, sealing), scratch)) {
            write(backup, part, sealing, progress);
            progress.erase();
            Fsync.rename(part, file);
            out.println("Snapshot saved at " + file + ", revision " + backup.revision());
        } finally {
            Files.deleteIfExists(part);
            Files.deleteIfExists(scratch);
        }
    }

    private static void write(Backup backup, Path part, Sealing keys, Progress progress) throws IOException {
        try (FileChannel target = FileChannel.open(
                part,
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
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
