package dev.quoin.ctl.command.cluster;

import dev.quoin.cli.command.Command;
import dev.quoin.cli.command.ExitCode;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.print.Progress;
import dev.quoin.cli.text.GoDuration;
import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.run.Groups;
import dev.quoin.ctl.run.Run;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.DefragmentRequest;
import dev.quoin.protocol.rpc.DefragmentResponse;
import java.time.Duration;

/** The {@code defrag} command, which releases unused space in a member's storage. */
public final class DefragCommand {
    private DefragCommand() {}

    public static Command command() {
        return new Command("defrag", "", "Defragments the storage of members")
                .in(Groups.CLUSTER)
                .inheritedFlags(EndpointCommand.CLUSTER)
                .does(arguments -> defragment(new Run(arguments)));
    }

    private static void defragment(Run run) {
        boolean failed = false;
        for (String endpoint : Members.endpoints(run)) {
            try (Client client = run.open(Members.at(run, endpoint))) {
                failed |= !defragment(run, client, endpoint);
            }
        }
        if (failed) {
            throw ExitException.silent(ExitCode.ERROR);
        }
    }

    private static boolean defragment(Run run, Client client, String endpoint) {
        long start = System.nanoTime();
        try {
            try (Progress _ = Progress.elapsedAtTerminal(run.err(), "defragmenting " + endpoint)) {
                client.call(
                        EtcdMethods.MAINTENANCE_DEFRAGMENT,
                        DefragmentRequest.getDefaultInstance(),
                        DefragmentResponse.class,
                        run.freshLimit());
            }
            run.out().println("Finished defragmenting etcd member[" + endpoint + "]. took " + since(start));
            return true;
        } catch (RpcException e) {
            run.err()
                    .println("Failed to defragment etcd member[" + endpoint + "]. took " + since(start) + ". ("
                            + e.text() + ")");
            return false;
        }
    }

    private static String since(long start) {
        return GoDuration.format(Duration.ofNanos(System.nanoTime() - start));
    }
}
