package dev.quoin.core.health;

import dev.quoin.api.transport.Call;

/**
 * The properties of a client that {@link CallTable} distinguishes.
 *
 * @param isPersistent true for etcd's Go client and quoinctl, which repeat a refused unary call up to 100 times. Other
 *     libraries repeat it at most once.
 * @param requiresLeader true if the call has the header {@code hasleader}
 * @param hasUnknownToken true if this member must apply more entries before it can check the caller's token
 */
public record ClientType(boolean isPersistent, boolean requiresLeader, boolean hasUnknownToken) {
    /** Returns the type of a client whose token does not matter. */
    public static ClientType of(Call call) {
        return of(call, false);
    }

    public static ClientType of(Call call, boolean hasUnknownToken) {
        return new ClientType(isPersistent(call), "true".equals(call.header("hasleader")), hasUnknownToken);
    }

    /** Returns true for etcd's Go client and quoinctl. */
    public static boolean isPersistent(Call call) {
        return call.header("client-api-version") != null;
    }
}
