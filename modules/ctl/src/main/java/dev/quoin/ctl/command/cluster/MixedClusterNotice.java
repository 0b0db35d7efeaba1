package dev.quoin.ctl.command.cluster;

import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.command.migrate.Program;
import dev.quoin.ctl.print.Printer.AtEndpoint;
import dev.quoin.ctl.run.Run;
import dev.quoin.protocol.rpc.StatusResponse;
import java.util.ArrayList;
import java.util.List;

/** Reports which members run etcd and which run Quoin, if the cluster is mixed. */
final class MixedClusterNotice {
    private MixedClusterNotice() {}

    /** Prints the report to standard error, so that scripts that parse standard output are unaffected. */
    static void print(Run run, List<AtEndpoint<StatusResponse>> members) {
        List<String> etcds = new ArrayList<>();
        List<String> quoins = new ArrayList<>();
        for (AtEndpoint<StatusResponse> member : members) {
            try (Client client = run.open(Members.at(run, member.endpoint()))) {
                (Program.of(client, run) == Program.QUOIN ? quoins : etcds).add(member.endpoint());
            } catch (RpcException e) {
                // Omit this member from the report. The failure is not worth an error message, because the member has
                // just responded to a status request.
            }
        }
        if (!etcds.isEmpty() && !quoins.isEmpty()) {
            run.err()
                    .println("The cluster is mixed: " + String.join(", ", etcds) + " etcd; " + String.join(", ", quoins)
                            + " Quoin. A mixed cluster cannot detect that a member has lost its data directory.");
        }
    }
}
