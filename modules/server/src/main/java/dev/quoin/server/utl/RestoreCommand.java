package dev.quoin.server.utl;

import dev.quoin.api.consensus.LogSeed;
import dev.quoin.api.host.DiskFile;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.cli.command.Command;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.command.Flag;
import dev.quoin.cli.print.Progress;
import dev.quoin.core.backup.Backup;
import dev.quoin.core.backup.ChecksumException;
import dev.quoin.core.backup.EtcdFile;
import dev.quoin.core.backup.Restored;
import dev.quoin.core.backup.SnapshotChecksum;
import dev.quoin.core.cluster.InitialMembers;
import dev.quoin.server.config.InitialCluster;
import dev.quoin.server.config.Urls;
import dev.quoin.server.config.UsageException;
import dev.quoin.server.tool.ToolArguments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * {@code snapshot restore}: creates a member of a new cluster from a snapshot. Flags, defaults and messages match
 * etcdutl's.
 */
final class RestoreCommand {
    private final ToolContext with;
    private final ToolArguments given;
    private final Path file;

    private RestoreCommand(ToolContext with, ToolArguments given) {
        this.with = with;
        this.given = given;
        this.file = given.only("snapshot restore requires exactly one argument");
    }

    static Command command(ToolContext with) {
        return new Command(
                        "restore",
                        "FILE --data-dir DIR [--backend NAME] [flags of etcdutl]",
                        "Restores a snapshot file to the data directory of a member of a new cluster.")
                .flags(
                        Flag.string("name", "default", "the member's name"),
                        Flag.string("initial-cluster", "", "all members of the new cluster"),
                        Flag.string("initial-cluster-token", "etcd-cluster", "the cluster's token"),
                        Flag.strings("initial-advertise-peer-urls", "http://localhost:2380", "the member's peer URLs"),
                        Flag.string("data-dir", "", "the new data directory; NAME.quoin if not given"),
                        Flag.toggle("skip-hash-check", "accepts a copied database, which has no checksum"),
                        Flag.number("bump-revision", 0, "the amount to add to the revision"),
                        Flag.toggle("mark-compacted", "marks all history as compacted; needs --bump-revision"),
                        Flag.number("initial-memory-map-size", 0, "has no effect: no bbolt file is mapped"),
                        SnapshotInput.FLAG)
                .flags(NewMember.flags())
                .flags(MemberFlags.encryption())
                .does(arguments -> new RestoreCommand(with, new ToolArguments(arguments)).run());
    }

    private void run() {
        long bumpRevision = given.number("bump-revision");
        if (bumpRevision < 0) {
            throw new UsageException(
                    "invalid value \"" + bumpRevision + "\" for --bump-revision: must not be negative");
        }
        if (bumpRevision > 0 != given.on("mark-compacted")) {
            throw ExitException.badArguments("--mark-compacted required if --revision-bump > 0");
        }
        if (given.number("initial-memory-map-size") != 0) {
            with.messages().println("--initial-memory-map-size has no effect: no bbolt file is mapped");
        }
        String name = given.text("name");
        String token = given.text("initial-cluster-token");
        String cluster = given.text("initial-cluster");
        InitialCluster initial =
                InitialCluster.parse(cluster.isEmpty() ? name + "=http://localhost:2380" : cluster, token);
        initial.checkNew(name, Urls.parse("initial-advertise-peer-urls", given.texts("initial-advertise-peer-urls")));
        InitialMembers founders = new InitialMembers(initial.texts(), token);
        Path dataDir = given.path("data-dir");
        Path target = dataDir == null ? Path.of(name + ".quoin") : dataDir;
        NewMember member = new NewMember(with.plugins(), target, given);
        FileWork.done(() -> {
            DiskFile content = SnapshotInput.open(file, given);
            int trailer = checksum(content);
            try (EtcdFile read = EtcdFile.open(file, content, trailer)) {
                member.make(founders.identity(name), store -> fill(read, store, founders, bumpRevision));
            }
            with.out().println("restored " + file + " to " + target + " (" + given.text("backend") + ")");
        });
    }

    private int checksum(DiskFile content) throws IOException {
        long size = content.size();
        if (size < Backup.TRAILER) {
            throw ExitStyle.refusal(
                    "seek " + file + ": invalid argument",
                    file + " has " + size + " bytes: it is not a snapshot or is truncated");
        }
        int trailer = SnapshotChecksum.size(content);
        if (given.on("skip-hash-check")) {
            return trailer;
        }
        if (trailer == 0) {
            String missing = "snapshot missing hash but --skip-hash-check=false";
            throw ExitStyle.refusal(missing, file + ": " + missing);
        }
        try (Progress progress = Progress.bytes(with.messages(), "checking " + file)) {
            SnapshotChecksum.verify(file, content, bytes -> progress.show(bytes, size));
        } catch (ChecksumException e) {
            throw ExitStyle.refusal(e.etcdText(), String.valueOf(e.getMessage()));
        }
        return trailer;
    }

    private LogSeed fill(EtcdFile read, StorageBackend store, InitialMembers founders, long bumpRevision)
            throws IOException {
        long size = Files.size(file);
        try (Progress progress = Progress.bytes(with.messages(), "restoring " + file)) {
            Restored.fill(read, store, founders, bumpRevision, bytes -> progress.show(bytes, size));
        }
        return Restored.log(founders);
    }
}
