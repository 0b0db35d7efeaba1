package dev.quoin.core.externalauth;

import dev.quoin.api.auth.Identity;
import dev.quoin.api.transport.Call;
import dev.quoin.core.rpc.ForwardedCall;
import org.jspecify.annotations.Nullable;

/**
 * A call whose session the leader must look up. The token stays on this member. Its digest is in the log, so it must
 * never work as a token. It therefore travels in the identity, which a client cannot set.
 */
final class UnresolvedCall extends ForwardedCall {
    /** Precedes the digest in the method of the identity. */
    static final String SESSION = "session ";

    private final Identity identity;

    UnresolvedCall(Call call, String digest) {
        super(call);
        this.identity = new Identity("", SESSION + digest);
    }

    @Override
    public Identity identity() {
        return identity;
    }

    @Override
    public @Nullable String header(String name) {
        return name.equals("token") || name.equals("authorization") ? Sessions.TOKEN_PREFIX : call.header(name);
    }
}
