package dev.quoin.ctl.command.quota;

import dev.quoin.cli.command.ExitCode;
import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.client.TlsException;
import dev.quoin.ctl.run.Run;
import java.util.List;

/** Finds an endpoint that has a method which etcd and earlier releases lack. */
final class Endpoints {
    private Endpoints() {}

    /** Runs an operation on any endpoint. If that one lacks the method, tries each endpoint in turn. */
    static void withNewEnough(Run run, Run.Work work) {
        run.with(ExitCode.ERROR, client -> {
            try {
                work.run(client);
            } catch (RpcException e) {
                List<String> endpoints = run.config().endpoints();
                if (!e.isUnimplemented() || endpoints.size() == 1 || !tryEach(run, endpoints, work)) {
                    throw e;
                }
            }
        });
    }

    private static boolean tryEach(Run run, List<String> endpoints, Run.Work work) throws RpcException {
        for (String endpoint : endpoints) {
            try (Client client = Client.open(run.config().at(List.of(endpoint)))) {
                work.run(client);
                return true;
            } catch (RpcException e) {
                if (!e.isUnimplemented() && !e.isTimeout()) {
                    throw e;
                }
            } catch (TlsException e) {
                return false;
            }
        }
        return false;
    }
}
