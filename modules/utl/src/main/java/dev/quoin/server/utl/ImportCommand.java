package dev.quoin.server.utl;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.consensus.LogSeed;
import dev.quoin.api.host.Sealing;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.cli.command.Command;
import dev.quoin.cli.command.Flag;
import dev.quoin.cli.print.Progress;
import dev.quoin.core.etcdformat.EtcdDirectory;
import dev.quoin.core.etcdformat.Restored;
import dev.quoin.server.data.EtcdSource;
import dev.quoin.server.tool.ToolArguments;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** {@code import}: converts an etcd member's data to Quoin's format. The member keeps its identity in the cluster. */
final class ImportCommand {
    private ImportCommand() {}

    static Command command(ToolContext with) {
        return new Command(
                        "import",
                        "--from-etcd DIR --data-dir DIR [--backend NAME] [--from-wal-dir DIR] [--wal-dir DIR]"
                                + " [--discard-v2-keys]",
                        "Imports the data of a stopped etcd member (3.4 to 3.8). The source is not modified.")
                .flags(
                        Flag.string("from-etcd", "", "the data directory of etcd"),
                        Flag.string(
                                "from-wal-dir", "", "directory of etcd's write-ahead log, if not in that directory"),
                        Flag.bool("discard-v2-keys", "import a member that has keys of the v2 API, which are lost"),
                        Flag.string("data-dir", "", "the new data directory"),
                        MemberSettings.CONFIG_FILE)
                .flags(NewMember.flags())
                .flags(BackendSettings.flags(with.plugins()))
                .flags(MemberFlags.encryption())
                .does(arguments -> run(with, new ToolArguments(arguments).upTo(0)));
    }

    private static void run(ToolContext with, ToolArguments given) {
        MemberSettings.applyLikeEtcdutl(with, given, System.getenv());
        Path from = given.required("from-etcd");
        Path dataDir = given.required("data-dir");
        Sealing sealing = MemberFlags.sealing(given);
        try (NewMember member = new NewMember(with, dataDir, given, sealing)) {
            convert(with, given, from, dataDir, member);
        }
        if (sealing.isOn()) {
            with.messages()
                    .println("etcd's files in " + from + " are not encrypted: delete them once the member serves");
        }
    }

    private static void convert(ToolContext with, ToolArguments given, Path from, Path dataDir, NewMember member) {
        FileWork.done(() -> {
            Path snap = from.resolve("member").resolve("snap");
            Path wal = walDirectory(given, from, snap);
            String v2Advice = given.on("discard-v2-keys") ? null : "add --discard-v2-keys";
            try (EtcdDirectory etcd = EtcdSource.open(from, wal, v2Advice)) {
                if (etcd.torn() != null) {
                    with.messages().println(etcd.torn());
                }
                member.make(etcd.identity(), store -> fill(etcd, store, from, with.messages()));
                with.out()
                        .printf(
                                "imported %s to %s (%s): member %x of cluster %x, state at entry %d, log to entry %d%n",
                                from,
                                dataDir,
                                given.text("backend"),
                                etcd.identity().memberId(),
                                etcd.identity().clusterId(),
                                etcd.index(),
                                etcd.lastIndex());
            }
        });
    }

    private static Path walDirectory(ToolArguments given, Path from, Path snap) {
        Path named = given.path("from-wal-dir");
        if (named != null) {
            return named;
        }
        Path usual = from.resolve("member").resolve("wal");
        if (Files.isDirectory(snap) && !Files.isDirectory(usual)) {
            throw new ConfigException(
                    from + " has no member/wal: if etcd ran with --wal-dir, give that directory as --from-wal-dir");
        }
        return usual;
    }

    private static LogSeed fill(EtcdDirectory etcd, StorageBackend store, Path from, PrintStream messages)
            throws IOException {
        long size = etcd.database().size();
        try (Progress progress = Progress.bytes(messages, "importing " + from)) {
            return Restored.takeOver(etcd, store, bytes -> progress.show(bytes, size));
        }
    }
}
