package dev.quoin.server.utl;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.host.DiskFile;
import dev.quoin.cli.command.Command;
import dev.quoin.cli.print.Progress;
import dev.quoin.cli.text.HumanBytes;
import dev.quoin.core.etcdformat.EtcdFile;
import dev.quoin.core.etcdformat.FileStatus;
import dev.quoin.core.etcdformat.SnapshotChecksum;
import dev.quoin.server.tool.ToolArguments;
import java.nio.file.Path;
import java.util.List;

/** {@code snapshot status}: summarizes a snapshot file. */
final class StatusCommand {
    private StatusCommand() {}

    static Command command(ToolContext with) {
        return new Command(
                        "status",
                        "FILE [-w simple|json|table|fields]",
                        "Checks a snapshot file, and shows its hash, revision, keys and size.")
                .flags(Output.FLAG, SnapshotInput.FLAG)
                .flags(MemberFlags.encryption())
                .does(arguments -> run(with, new ToolArguments(arguments)));
    }

    private static void run(ToolContext with, ToolArguments given) {
        Path file = given.only("snapshot status requires exactly one argument");
        Output output = Output.of(with, given);
        FileWork.done("stat", () -> {
            DiskFile content = SnapshotInput.open(file, given);
            FileStatus status;
            int checksumBytes = SnapshotChecksum.size(content);
            try (EtcdFile read = EtcdFile.open(file, content, checksumBytes);
                    Progress _ = Progress.elapsedAtTerminal(with.messages(), "checking " + file)) {
                status = FileStatus.of(read);
                // Pages have no checksums, so only this finds a damaged value, which a restore would refuse.
                if (checksumBytes > 0) {
                    SnapshotChecksum.verify(file, content);
                } else if (!SnapshotChecksum.hasValidSize(content)) {
                    throw new ConfigException(
                            file + " has lost or gained bytes at its end, so its checksum is missing");
                }
            }
            if (checksumBytes == 0 && !ExitStyle.isEtcds()) {
                with.messages()
                        .println(
                                file
                                        + " has no checksum: its values were not verified, and a restore needs --skip-hash-check");
            }
            output.print(values(status));
        });
    }

    private static List<Output.Value> values(FileStatus status) {
        long hash = Integer.toUnsignedLong(status.hash());
        return List.of(
                new Output.Value("hash", "Hash", "hash", Long.toHexString(hash), Long.toString(hash), false),
                Output.Value.number("revision", "Revision", "revision", status.revision()),
                Output.Value.number("total keys", "Keys", "totalKey", status.totalKeys()),
                new Output.Value(
                        "total size",
                        "Size",
                        "totalSize",
                        HumanBytes.format(status.totalSize()),
                        Long.toString(status.totalSize()),
                        false),
                new Output.Value("version", "Version", "version", status.version(), status.version(), true));
    }
}
