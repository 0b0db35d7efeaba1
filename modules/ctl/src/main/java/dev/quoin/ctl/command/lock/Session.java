package dev.quoin.ctl.command.lock;

import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.client.Deadline;
import dev.quoin.ctl.client.KeepAlive;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseGrantResponse;
import java.util.concurrent.CompletableFuture;

/**
 * A lease that is kept alive while this process runs. After the process dies, the lease expires and its keys are
 * deleted.
 */
final class Session {
    private final long lease;
    private final CompletableFuture<Void> lost = new CompletableFuture<>();

    private Session(long lease) {
        this.lease = lease;
    }

    static Session open(Client client, long seconds, Deadline limit) throws RpcException {
        LeaseGrantRequest request =
                LeaseGrantRequest.newBuilder().setTTL(seconds).build();
        Session session = new Session(client.call(EtcdMethods.LEASE_GRANT, request, LeaseGrantResponse.class, limit)
                .getID());
        KeepAlive keepAlive = new KeepAlive(client, session.lease);
        Thread.ofPlatform().daemon().name("session").start(() -> {
            try {
                keepAlive.run(response -> {});
                session.lost.complete(null);
            } catch (RpcException e) {
                session.lost.completeExceptionally(e);
            }
        });
        return session;
    }

    long lease() {
        return lease;
    }

    /** Returns a future that completes when the lease is lost. */
    CompletableFuture<Void> lost() {
        return lost;
    }
}
