package dev.quoin.core.rpc;

import dev.quoin.api.internal.RareBranch;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StreamHandler;
import dev.quoin.api.transport.UnaryHandler;
import dev.quoin.core.response.CallResponses;
import dev.quoin.protocol.method.EtcdMethods;

/**
 * The pipeline stage that delays a call whose token is newer than this member's state until a read barrier has passed.
 * Thread-safe.
 */
public final class TokenWaits {
    private final Authorizer authorizer;

    public TokenWaits(Authorizer authorizer) {
        this.authorizer = authorizer;
    }

    /** Links this stage to {@code next}. An exception from {@code next} fails the call, whether or not it waited. */
    public UnaryHandler unary(EtcdMethods method, UnaryHandler next) {
        return (call, request) -> {
            try {
                // Ask before the token is validated. After a failed validation, the login may have been applied
                // already.
                if (mustWait(call)) {
                    authorizer.identifyAfterBarrier(call, request, (_, copy) -> next.handle(call, copy));
                } else {
                    next.handle(call, request);
                }
            } catch (RuntimeException e) {
                CallResponses.fail(call, e);
            }
        };
    }

    /** Links this stage to {@code next}. */
    public StreamHandler stream(EtcdMethods method, StreamHandler next) {
        return call -> mustWait(call) ? authorizer.openAfterBarrier(call, next) : next.open(call);
    }

    private boolean mustWait(Call call) {
        boolean isAhead = authorizer.authentication().isTokenAhead(call);
        if (isAhead) {
            RareBranch.LOGIN_AWAITED.reached();
        }
        return isAhead;
    }
}
