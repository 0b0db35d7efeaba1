package dev.quoin.server.utl;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.api.storage.StorageCapability;
import dev.quoin.cli.command.Command;
import dev.quoin.cli.print.Progress;
import dev.quoin.node.Node;
import dev.quoin.server.data.DataDirectory;
import dev.quoin.server.data.MemberFile;
import dev.quoin.server.data.StoreOpener;
import dev.quoin.server.plugin.Kind;
import dev.quoin.server.tool.ToolArguments;
import java.nio.file.Files;
import java.nio.file.Path;

/** {@code defrag}: releases a stopped member's unused disk space to the file system. */
final class DefragCommand {
    private DefragCommand() {}

    static Command command(ToolContext with) {
        return new Command("defrag", "--data-dir DIR", "Returns unused space of a stopped member to the file system.")
                .flags(MemberFlags.DATA_DIR)
                .flags(MemberFlags.encryption())
                .flags(BackendSettings.CONFIG_FILE)
                .flags(BackendSettings.flags(with.plugins()))
                .does(arguments -> run(with, new ToolArguments(arguments).upTo(0)));
    }

    private static void run(ToolContext with, ToolArguments given) {
        Path dataDir = given.required("data-dir");
        if (!Files.isDirectory(dataDir.resolve("member"))) {
            throw new ConfigException(dataDir + " is not a Quoin data directory: it has no member directory");
        }
        try (DataDirectory directory = DataDirectory.openForTool(dataDir)) {
            MemberFile member = directory
                    .identity()
                    .orElseThrow(
                            () -> new ConfigException(dataDir + " is not a Quoin data directory: it has no identity"));
            StorageBackendProvider backend =
                    with.plugins().choose(Kind.BACKEND, StorageBackendProvider.class, member.backend());
            if (!backend.capabilities().contains(StorageCapability.RECLAIM)) {
                with.messages().println("the backend " + backend.name() + " cannot return disk space on request");
                return;
            }
            StoreOpener opener =
                    new BackendSettings(with, given).opener(backend, MemberFlags.sealing(given), member.identity());
            try (StorageBackend store = NewMember.open(directory, opener);
                    Progress _ = Progress.elapsed(with.messages(), "defragmenting " + dataDir)) {
                Node.defragment(store);
            }
            with.messages().println("finished defragmenting " + dataDir);
        }
    }
}
