package dev.quoin.ctl.command.kv;

import dev.quoin.cli.command.Command;
import dev.quoin.cli.command.ExitCode;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.command.Flag;
import dev.quoin.cli.print.Progress;
import dev.quoin.cli.text.GoNumber;
import dev.quoin.ctl.run.Groups;
import dev.quoin.ctl.run.Run;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.CompactionResponse;

/** The {@code compaction} command, which discards old revisions. */
public final class CompactionCommand {
    private CompactionCommand() {}

    public static Command command() {
        return new Command("compaction", "[options] <revision>", "Compacts the history up to a revision")
                .in(Groups.KEYS)
                .flags(Flag.bool("physical", "wait until the old revisions are physically removed"))
                .does(arguments -> compact(new Run(arguments)));
    }

    private static void compact(Run run) {
        run.arguments().expect(1, 1, "compaction command needs 1 argument");
        long revision;
        try {
            revision = GoNumber.parseInt(run.arguments().word(0), 10);
        } catch (GoNumber.SyntaxException e) {
            throw ExitException.of(ExitCode.ERROR, e.getMessage() + "");
        }
        CompactionRequest request = CompactionRequest.newBuilder()
                .setRevision(revision)
                .setPhysical(run.flags().on("physical"))
                .build();
        run.with(ExitCode.ERROR, client -> {
            try (Progress _ = Progress.elapsedAtTerminal(run.err(), "compacting")) {
                client.call(EtcdMethods.KV_COMPACT, request, CompactionResponse.class, run.limit());
            }
            run.out().println("compacted revision " + revision);
        });
    }
}
