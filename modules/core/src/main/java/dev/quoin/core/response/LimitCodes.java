package dev.quoin.core.response;

import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.protocol.method.EtcdMethods;

/**
 * Chooses the status code with which a limit ends a call, so that the client's library keeps working. No code suits all
 * libraries, and gRPC names each one in the header {@code user-agent}.
 *
 * <ul>
 *   <li>Go's client and jetcd resume their watches only after {@code UNAVAILABLE}. For other calls, that code would
 *       make them retry without telling the application.
 *   <li>python-etcd3 stops using a member for 300 s after {@code UNAVAILABLE}.
 *   <li>Node's etcd3 stops using a member for 5 s after three errors with that code or {@code RESOURCE_EXHAUSTED}, and
 *       then cannot release its locks. It resumes its watches after any code.
 * </ul>
 */
public final class LimitCodes {
    private LimitCodes() {}

    public static StatusCode of(Call call) {
        String agent = call.header("user-agent");
        if (agent != null && agent.contains("grpc-node-js/")) {
            return StatusCode.FAILED_PRECONDITION;
        }
        boolean isPython = agent != null && agent.contains("grpc-python");
        return !isPython && call.method().equals(EtcdMethods.WATCH.path())
                ? StatusCode.UNAVAILABLE
                : StatusCode.RESOURCE_EXHAUSTED;
    }
}
