package dev.quoin.core.relay;

import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;

/** Refuses calls that have had no effect, in the way that makes their client library repeat them on another member. */
public final class Referrals {
    /** Clients resume a watch on another member after this error, whereas "no leader" ends the watch. */
    public static final String STUCK = "etcdserver: this member cannot keep up with the cluster; use another member";

    private Referrals() {}

    /** Returns true for etcd's Go client and quoinctl, which repeat a refused unary call up to 100 times. */
    public static boolean isPersistent(Call call) {
        return call.header("client-api-version") != null;
    }

    /** Refuses a unary call. */
    public static void unary(Call call) {
        if (isPersistent(call)) {
            call.preferOtherMembers();
        } else {
            call.retryElsewhere();
        }
        call.fail(StatusCode.UNAVAILABLE, Relay.TRY_ELSEWHERE);
    }

    /** Refuses a stream that has sent nothing. No etcd library repeats a streamed range, but gRPC itself does. */
    public static void stream(Call call) {
        call.retryElsewhere();
        call.fail(StatusCode.UNAVAILABLE, STUCK);
    }
}
