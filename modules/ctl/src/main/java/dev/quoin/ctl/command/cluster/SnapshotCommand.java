package dev.quoin.ctl.command.cluster;

import dev.quoin.cli.command.Command;
import dev.quoin.cli.command.ExitCode;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.command.Flag;
import dev.quoin.cli.command.Salvage;
import dev.quoin.cli.text.Raw;
import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.client.Deadline;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.run.Groups;
import dev.quoin.ctl.run.Run;
import dev.quoin.ctl.text.NativeText;
import dev.quoin.ctl.text.Reason;
import java.io.IOException;

/** The {@code snapshot} command and its subcommands. */
public final class SnapshotCommand {
    private SnapshotCommand() {}

    public static Command command() {
        return new Command("snapshot", "<subcommand>", "Takes snapshots of a member")
                .in(Groups.CLUSTER)
                .with(new Command("save", "<filename>", "Writes a snapshot of a member to a file")
                        .describe("Writes a snapshot of a member to a file. Fails unless the member confirms within "
                                + "30 s that it has all acknowledged writes. The download has no timeout "
                                + "unless --command-timeout is given. The data goes to a "
                                + "temporary file, which is renamed when it is complete.")
                        .flags(Salvage.FLAG)
                        .flags(Flag.string(
                                "encrypt-with",
                                "",
                                "key file whose first key encrypts the snapshot; "
                                        + "pass it to quoinutl with --decrypt-with"))
                        .does(arguments -> save(new Run(arguments))));
    }

    private static void save(Run run) {
        run.arguments().expect(1, 1, "snapshot save expects one argument <filename>");
        if (run.isEtcdctl() && run.config().endpoints().size() != 1) {
            throw ExitException.of(
                    ExitCode.INTERRUPTED,
                    "snapshot must be requested to one selected node, not multiple ["
                            + String.join(" ", run.config().endpoints()) + "]");
        }
        String path = run.arguments().word(0);
        try (Client client = run.isEtcdctl() ? run.open() : SnapshotSource.open(run)) {
            Deadline limit = run.flags().isGiven("command-timeout") ? run.limit() : Deadline.none();
            String version = SnapshotFile.save(
                    client, NativeText.of(path), NativeText.of(run.flags().text("encrypt-with")), limit);
            run.out().println("Snapshot saved at " + path);
            if (!version.isEmpty()) {
                run.out().println("Server version " + version);
            }
        } catch (RpcException e) {
            throw run.failure(ExitCode.INTERRUPTED, "", e);
        } catch (IOException e) {
            throw ExitException.of(ExitCode.INTERRUPTED, Raw.ofText(Reason.withFile(e)));
        }
    }
}
