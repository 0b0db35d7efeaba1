package dev.quoin.core.response;

import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;

/**
 * Chooses the status code with which a limit ends a call, so that the client's library keeps working. No code suits all
 * libraries, and gRPC names each one in the header {@code user-agent}.
 *
 * <ul>
 *   <li>Go's client and jetcd resume their watches only after {@code UNAVAILABLE}. For other calls, that code would
 *       make them retry without telling the application.
 *   <li>Go's client logs in whenever it opens a stream, and ends its watches if that login fails with another code. It
 *       replaces an error that has exactly one of etcd's texts, and loses the code.
 *   <li>python-etcd3 stops using a member for 300 s after {@code UNAVAILABLE}.
 *   <li>Node's etcd3 stops using a member for 5 s after three errors with that code or {@code RESOURCE_EXHAUSTED}, and
 *       then cannot release its locks. It resumes its watches after any code.
 * </ul>
 */
public final class LimitCodes {
    private LimitCodes() {}

    /** Ends a call with {@code too many requests}, which {@code text} may extend. */
    public static void fail(Call call, String text) {
        if (call.method().equals(EtcdMethods.AUTHENTICATE.path()) && call.header("client-api-version") != null) {
            boolean isExact = text.equals(EtcdError.REQUEST_TOO_MANY_REQUESTS.text());
            call.fail(StatusCode.UNAVAILABLE, isExact ? text + ": the member cannot serve this login now" : text);
        } else {
            call.fail(of(call), text);
        }
    }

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
