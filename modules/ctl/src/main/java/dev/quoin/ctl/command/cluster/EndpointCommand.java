package dev.quoin.ctl.command.cluster;

import com.google.protobuf.Message;
import dev.quoin.cli.command.Command;
import dev.quoin.cli.command.ExitCode;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.command.Flag;
import dev.quoin.cli.print.Progress;
import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.print.Printer.AtEndpoint;
import dev.quoin.ctl.run.Groups;
import dev.quoin.ctl.run.Run;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.*;
import java.util.ArrayList;
import java.util.List;

/** The {@code endpoint} command and its subcommands. */
public final class EndpointCommand {
    static final Flag CLUSTER = Flag.bool("cluster", "query all members of the cluster, not only the given endpoints");

    private EndpointCommand() {}

    public static Command command() {
        return new Command("endpoint", "<subcommand>", "Shows health, status and hashes of members")
                .in(Groups.CLUSTER)
                .inheritedFlags(CLUSTER)
                .with(
                        new Command("health", "", "Checks the health of each endpoint")
                                .does(arguments -> HealthCheck.run(new Run(arguments))),
                        new Command("status", "", "Prints the status of each endpoint")
                                .describe("Prints the status of each endpoint. The simple format prints the "
                                        + "endpoint, ID, versions, sizes, whether it is the leader or a learner, "
                                        + "term, indexes, errors and downgrade status, separated by commas.")
                                .does(arguments -> status(new Run(arguments))),
                        new Command("hashkv", "", "Prints the hash of the history at each endpoint")
                                .inheritedFlags(Flag.number("rev", 0, "the last revision to hash (0 for the newest)"))
                                .does(arguments -> hash(new Run(arguments))));
    }

    private static void status(Run run) {
        Results<StatusResponse> results = query(
                run,
                "status",
                EtcdMethods.MAINTENANCE_STATUS,
                StatusRequest.getDefaultInstance(),
                StatusResponse.class);
        run.printer().status(results.responses());
        if (!run.isEtcdctl() && results.responses().size() > 1) {
            MixedClusterNotice.print(run, results.responses());
        }
        if (!results.failure().isEmpty()) {
            throw ExitException.silent(ExitCode.ERROR);
        }
    }

    private static void hash(Run run) {
        HashKVRequest request = HashKVRequest.newBuilder()
                .setRevision(run.flags().number("rev"))
                .build();
        Results<HashKVResponse> results =
                query(run, "hash", EtcdMethods.MAINTENANCE_HASH_KV, request, HashKVResponse.class);
        run.printer().hashKv(results.responses());
        if (!results.failure().isEmpty()) {
            throw ExitException.of(ExitCode.ERROR, results.failure());
        }
    }

    private record Results<R extends Message>(List<AtEndpoint<R>> responses, String failure) {}

    private static <R extends Message> Results<R> query(
            Run run, String what, EtcdMethods method, Message request, Class<R> response) {
        List<AtEndpoint<R>> responses = new ArrayList<>();
        String failure = "";
        for (String endpoint : Members.endpoints(run)) {
            try (Client client = run.open(Members.at(run, endpoint));
                    Progress _ = Progress.elapsedAtTerminal(run.err(), "waiting for the " + what + " of " + endpoint)) {
                responses.add(new AtEndpoint<>(endpoint, client.call(method, request, response, run.freshLimit())));
            } catch (RpcException e) {
                failure = e.text();
                run.err().println("Failed to get the " + what + " of endpoint " + endpoint + " (" + failure + ")");
            }
        }
        return new Results<>(responses, failure);
    }
}
