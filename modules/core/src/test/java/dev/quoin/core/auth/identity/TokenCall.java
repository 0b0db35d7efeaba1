package dev.quoin.core.auth.identity;

import dev.quoin.api.auth.Identity;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.testkit.transport.MemoryCall;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A call with given headers and a given provider identity. It never receives a response. */
final class TokenCall extends MemoryCall {
    private final Map<String, String> headers;
    private final Identity identity;
    boolean isExpired;

    TokenCall(Map<String, String> headers, Identity identity) {
        this(EtcdMethods.KV_PUT, headers, identity);
    }

    TokenCall(EtcdMethods method, Map<String, String> headers, Identity identity) {
        super(method.path(), Runnable::run);
        this.headers = headers;
        this.identity = identity;
    }

    @Override
    public @Nullable String header(String name) {
        return headers.get(name);
    }

    @Override
    public Identity identity() {
        return identity;
    }

    @Override
    public Identity currentIdentity() {
        return isExpired ? Identity.anonymous() : identity;
    }

    @Override
    protected void received(byte[] message) {
        throw new AssertionError("no response is expected");
    }

    @Override
    public void close(StatusCode code, String message) {
        throw new AssertionError("no response is expected");
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public void request(int messages) {
        // The call has only one message.
    }

    @Override
    public boolean isCancelled() {
        return false;
    }
}
