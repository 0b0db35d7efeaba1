package dev.quoin.server.utl;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.consensus.ConsensusCapability;
import dev.quoin.api.consensus.ConsensusProvider;
import dev.quoin.api.consensus.LogReader;
import dev.quoin.api.host.Sealing;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.cli.command.Command;
import dev.quoin.cli.command.Flag;
import dev.quoin.cli.command.Salvage;
import dev.quoin.cli.print.FreeSpace;
import dev.quoin.cli.print.Progress;
import dev.quoin.core.etcdformat.EtcdExport;
import dev.quoin.server.config.UsageException;
import dev.quoin.server.data.DataDirectory;
import dev.quoin.server.data.DurableDirectories;
import dev.quoin.server.data.MemberFile;
import dev.quoin.server.data.StoreOpener;
import dev.quoin.server.host.FileDisk;
import dev.quoin.server.plugin.Kind;
import dev.quoin.server.tool.ToolArguments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code export}: converts a Quoin member's data to etcd's format. The member keeps its identity in the cluster. */
final class ExportCommand {
    private static final List<String> VERSIONS = List.of("3.5", "3.6", "3.7");
    private static final long ETCD_DEFAULT_QUOTA = 2L << 30;

    private final ToolContext with;
    private final ToolArguments given;
    private final Path dataDir;
    private boolean isSpaceChecked;

    private ExportCommand(ToolContext with, ToolArguments given) {
        this.with = with;
        this.given = given;
        this.dataDir = given.required("data-dir");
    }

    static Command command(ToolContext with) {
        return new Command(
                        "export",
                        "--data-dir DIR --to-etcd DIR [--wal-dir DIR] [--etcd-version 3.5|3.6|3.7]",
                        "Exports a stopped member to an etcd data directory. The source is not modified.")
                .flags(
                        MemberFlags.DATA_DIR,
                        Flag.string("wal-dir", "", "directory of the write-ahead log, if not in the data directory"),
                        Flag.string("to-etcd", "", "the data directory for etcd"),
                        Flag.string(
                                "etcd-version", "3.6", "the oldest etcd version that must be able to read the result"))
                .flags(MemberFlags.encryption())
                .flags(Plaintext.FLAG, Salvage.FLAG)
                .flags(BackendSettings.CONFIG_FILE)
                .flags(BackendSettings.flags(with.plugins()))
                .does(arguments -> new ExportCommand(with, new ToolArguments(arguments).upTo(0)).run());
    }

    private void run() {
        Path to = given.required("to-etcd");
        String version = given.text("etcd-version");
        if (!VERSIONS.contains(version)) {
            throw new UsageException(
                    "invalid value \"" + version + "\" for --etcd-version: must be " + String.join(" or ", VERSIONS));
        }
        if (!Files.isDirectory(dataDir.resolve("member"))) {
            throw new ConfigException(dataDir + " is not a Quoin data directory: it has no member directory");
        }
        Sealing sealing = MemberFlags.sealing(given);
        Plaintext.requireAllowed(given, sealing.isOn(), "etcd cannot read encrypted files");
        FileWork.done(() -> {
            try (DataDirectory source = DataDirectory.openForTool(dataDir);
                    NewDirectory target = NewDirectory.at("--to-etcd", to)) {
                export(source, target, version, sealing);
            }
            with.out().println("exported " + dataDir + " to " + to + " for etcd " + version + " and later");
        });
    }

    private void export(DataDirectory source, NewDirectory target, String version, Sealing sealing) throws IOException {
        MemberFile member = source.identity()
                .orElseThrow(() -> new ConfigException(dataDir + " is not a Quoin data directory: it has no identity"));
        StorageBackendProvider backend =
                with.plugins().choose(Kind.BACKEND, StorageBackendProvider.class, member.backend());
        ConsensusProvider consensus =
                with.plugins().choose(Kind.CONSENSUS, ConsensusProvider.class, member.consensus());
        boolean elsewhere = consensus.capabilities().contains(ConsensusCapability.LOG_ELSEWHERE);
        if (elsewhere) {
            new MissingWrites(with, given).report(MissingWrites.SHARED_LOG);
        }
        @Nullable Path walDir = given.path("wal-dir");
        Path log = walDir == null ? DataDirectory.logAt(dataDir) : walDir;
        if (walDir == null && !elsewhere && !DataDirectory.isInUse(dataDir, log)) {
            throw new ConfigException(
                    "there is no log in " + log + ": if the member runs with --wal-dir, give the same --wal-dir here");
        }
        DurableDirectories.create(target.path().resolve("member").resolve("snap"));
        DurableDirectories.create(target.path().resolve("member").resolve("wal"));
        StoreOpener opener = new BackendSettings(with, given).opener(backend, sealing, member.identity());
        try (Progress progress = Progress.elapsed(with.messages(), "exporting " + dataDir);
                StorageBackend store = NewMember.openForReading(source, opener);
                LogReader entries =
                        elsewhere ? new EmptyLogReader() : consensus.openLog(new FileDisk(true, sealing), log)) {
            entries.damage().ifPresent(damage -> {
                throw damage;
            });
            EtcdExport.Owner owner = new EtcdExport.Owner(member.identity(), member.directoryId());
            EtcdExport.run(store, entries, owner, new FileDisk(), target.path(), version + ".0", (written, total) -> {
                requireSpace(target.path(), written, total);
                progress.show(written, total);
            });
        }
        long bytes = Files.size(target.path().resolve("member/snap/db"));
        target.finish();
        if (bytes > ETCD_DEFAULT_QUOTA) {
            with.messages()
                    .println(
                            "the database has " + bytes
                                    + " bytes, which exceeds etcd's default quota: start etcd with a larger --quota-backend-bytes, or it refuses writes");
        }
        if (elsewhere) {
            with.messages().println("start etcd with --force-new-cluster, then add the other members again");
        }
    }

    /** Checks the space once. The database's size is known as soon as its first chunk is written. */
    private void requireSpace(Path directory, long written, long total) {
        if (!isSpaceChecked) {
            isSpaceChecked = true;
            FreeSpace.shortage(directory, written, total).ifPresent(shortage -> {
                throw new ConfigException("the export " + shortage + ": free some space, or choose another --to-etcd."
                        + " The data is unchanged, so you can start the member again");
            });
        }
    }
}
