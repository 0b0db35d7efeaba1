package dev.quoin.server.utl;

import dev.quoin.api.consensus.LogSeed;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.cli.command.Command;
import dev.quoin.cli.command.Flag;
import dev.quoin.cli.print.Progress;
import dev.quoin.core.backup.EtcdDirectory;
import dev.quoin.core.backup.Restored;
import dev.quoin.server.tool.ToolArguments;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;

/** {@code import}: converts an etcd member's data to Quoin's format. The member keeps its identity in the cluster. */
final class ImportCommand {
    private ImportCommand() {}

    static Command command(ToolContext with) {
        return new Command(
                        "import",
                        "--from-etcd DIR --data-dir DIR [--backend NAME] [--from-wal-dir DIR] [--wal-dir DIR]",
                        "Imports the data of a stopped etcd member (3.4 to 3.7). The source is not modified.")
                .flags(
                        Flag.string("from-etcd", "", "the data directory of etcd"),
                        Flag.string(
                                "from-wal-dir", "", "directory of etcd's write-ahead log, if not in that directory"),
                        Flag.string("data-dir", "", "the new data directory"))
                .flags(NewMember.flags())
                .flags(MemberFlags.encryption())
                .does(arguments -> run(with, new ToolArguments(arguments).upTo(0)));
    }

    private static void run(ToolContext with, ToolArguments given) {
        Path from = given.required("from-etcd");
        Path dataDir = given.required("data-dir");
        NewMember member = new NewMember(with.plugins(), dataDir, given);
        FileWork.done(() -> {
            try (EtcdDirectory etcd = EtcdDirectory.open(from, given.path("from-wal-dir"))) {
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

    private static LogSeed fill(EtcdDirectory etcd, StorageBackend store, Path from, PrintStream messages)
            throws IOException {
        long size = etcd.database().size();
        try (Progress progress = Progress.bytes(messages, "importing " + from)) {
            return Restored.takeOver(etcd, store, bytes -> progress.show(bytes, size));
        }
    }
}
