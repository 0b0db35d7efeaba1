package dev.quoin.core.audit;

import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.caller.Caller;
import dev.quoin.protocol.error.EtcdError;
import java.util.Set;

/**
 * The audit record of one call. Contains no value, password or token.
 *
 * @param caller the caller, or {@link Caller#ANONYMOUS} if it could not be identified
 * @param client the client's address as {@code host:port}
 * @param method the method, one of {@link MethodNames#all}
 * @param targets the keys, users and other objects that the request names
 * @param code the outcome
 * @param text the error message, empty for {@link StatusCode#OK}
 * @param atNanos the end time on the host's clock
 * @param nanos the duration of the call, or {@link #BEGUN} if this record reports the creation of a watch
 */
public record AuditRecord(
        Caller caller,
        String client,
        String method,
        AuditTargets targets,
        StatusCode code,
        String text,
        long atNanos,
        long nanos) {
    /**
     * The placeholder for the duration of a watch. A watch has no known duration, because it runs until it is
     * cancelled.
     */
    public static final long BEGUN = -1;

    /** Error messages that mean access was denied, regardless of the status code. */
    private static final Set<String> REFUSALS = Set.of(
            EtcdError.PERMISSION_DENIED.text(),
            EtcdError.INVALID_AUTH_TOKEN.text(),
            EtcdError.USER_EMPTY.text(),
            EtcdError.AUTH_OLD_REVISION.text());

    /** Returns true if the call failed authentication or authorization. */
    public boolean isDenied() {
        return switch (code) {
            case OK -> false;
            case PERMISSION_DENIED, UNAUTHENTICATED -> true;
            default -> method.equals(MethodNames.LOGIN) || REFUSALS.contains(text);
        };
    }
}
