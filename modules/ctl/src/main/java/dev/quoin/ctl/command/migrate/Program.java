package dev.quoin.ctl.command.migrate;

import com.google.protobuf.Message;
import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.run.Run;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.health.HealthCheckRequest;
import dev.quoin.protocol.health.HealthCheckResponse;
import dev.quoin.protocol.method.EtcdMethods;

/** The server program that a member runs. */
public enum Program {
    /** The member runs etcd. */
    ETCD("etcd"),
    /** The member runs Quoin. This is detected by a successful gRPC health check for the service named "quoin". */
    QUOIN("quoin");

    final String text;

    Program(String text) {
        this.text = text;
    }

    /** Detects the program that a member runs. */
    public static Program of(Client client, Run run) throws RpcException {
        HealthCheckRequest request =
                HealthCheckRequest.newBuilder().setService(QUOIN.text).build();
        try {
            client.call(EtcdMethods.HEALTH_CHECK, request, HealthCheckResponse.class, run.freshLimit());
            return QUOIN;
        } catch (RpcException e) {
            if (e.is(EtcdError.NOT_SUPPORTED_FOR_LEARNER)) {
                return ofLearner(client, run);
            }
            if (e.isNotFound() || e.isUnimplemented()) {
                return ETCD;
            }
            throw e;
        }
    }

    /** A learner refuses every method that it knows, including health checks. Only Quoin knows this method. */
    private static Program ofLearner(Client client, Run run) throws RpcException {
        try {
            client.call(
                    EtcdMethods.WATCHERS_LIST, EtcdMethods.WATCHERS_LIST.request(), Message.class, run.freshLimit());
            return QUOIN;
        } catch (RpcException e) {
            if (e.isUnimplemented()) {
                return ETCD;
            }
            if (e.isRefusal() || e.is(EtcdError.NOT_SUPPORTED_FOR_LEARNER)) {
                return QUOIN;
            }
            throw e;
        }
    }
}
