package dev.quoin.core.rpc;

import dev.quoin.api.transport.Call;
import dev.quoin.core.auth.identity.Authentication;
import dev.quoin.core.auth.rules.Access;
import dev.quoin.core.health.ClientType;
import dev.quoin.core.response.RequestException;
import dev.quoin.core.watch.StreamTokens;

/**
 * Chooses the watch streams that are reopened for a new token. etcd's Go client and quoinctl log in before each stream.
 * Other clients reuse their last token, and lose their existing watches if that is stale too. Local users of those
 * clients therefore keep their stream, as in etcd. External users do not, because their tokens expire even while they
 * are busy, and they could never add a watch again. Thread-safe.
 */
public record WatchTokens(Authentication authentication) implements StreamTokens {
    @Override
    public State stateOf(Call call) {
        if (!authentication.isOn() || !authentication.hasToken(call)) {
            return State.FIXED;
        }
        Access access;
        try {
            access = authentication.access(call);
        } catch (RequestException e) {
            return State.STALE;
        }
        // An old auth revision is no reason to reopen. In a series of changes, the next JWT would be outdated too.
        return access.isExternal() || ClientType.isPersistent(call) ? State.REPLACEABLE : State.FIXED;
    }
}
