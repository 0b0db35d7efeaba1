package dev.quoin.core.health;

import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.response.CallResponses;
import dev.quoin.protocol.error.EtcdError;

/** Ends calls that this member does not serve, with the errors that their client libraries handle best. */
public final class Referrals {
    /** Clients resume a watch on another member after this error, whereas "no leader" ends the watch. */
    public static final String STUCK = "etcdserver: this member cannot keep up with the cluster; use another member";

    /**
     * etcd's Go client repeats even a write on another member if it gets exactly this text. The call must be safe to
     * repeat.
     */
    public static final String TRY_ELSEWHERE = "there is no connection available";

    private Referrals() {}

    /** Drains the connection if the action asks for that, and ends the call unless the action serves it. */
    public static void apply(Action action, CallType type, Call call) {
        switch (action) {
            case SERVE, RELAY -> {}
            case DRAIN_AND_SERVE -> call.preferOtherMembers();
            case REFER, REFER_TWICE -> refer(type, call);
            case FAIL -> call.fail(StatusCode.UNAVAILABLE, STUCK);
            case NO_LEADER -> CallResponses.fail(call, EtcdError.NO_LEADER);
            case DRAIN_AND_NO_LEADER -> drainAndFail(call, StatusCode.UNAVAILABLE, EtcdError.NO_LEADER.text());
            case TIME_OUT -> drainAndFail(call, StatusCode.UNAVAILABLE, EtcdError.TIMEOUT.text());
            case STOP -> call.fail(StatusCode.UNAVAILABLE, EtcdError.STOPPED.text());
        }
    }

    private static void refer(CallType type, Call call) {
        switch (type) {
            case HEALTH_WATCH, PLAIN_STREAM, OBSERVE, WATCH, RENEWALS ->
                drainAndFail(call, StatusCode.UNAVAILABLE, STUCK);
            // After UNAVAILABLE, etcd's Go client would ask for the snapshot again without end.
            case SNAPSHOT -> drainAndFail(call, StatusCode.FAILED_PRECONDITION, STUCK);
            // No etcd library repeats a streamed range, but gRPC itself does.
            case RANGE_STREAM -> {
                call.retryElsewhere();
                call.fail(StatusCode.UNAVAILABLE, STUCK);
            }
            default -> {
                if (ClientType.isPersistent(call)) {
                    call.preferOtherMembers();
                } else {
                    call.retryElsewhere();
                }
                call.fail(StatusCode.UNAVAILABLE, TRY_ELSEWHERE);
            }
        }
    }

    /** Ends an attempt that keeps returning. "no leader" is the only retryable error that reaches an application. */
    public static void giveUp(ClientType client, Call call) {
        drainAndFail(call, StatusCode.UNAVAILABLE, client.requiresLeader() ? EtcdError.NO_LEADER.text() : STUCK);
    }

    private static void drainAndFail(Call call, StatusCode code, String text) {
        call.preferOtherMembers();
        call.fail(code, text);
    }
}
