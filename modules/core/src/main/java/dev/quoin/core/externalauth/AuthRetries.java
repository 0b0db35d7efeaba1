package dev.quoin.core.externalauth;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.transport.ApiHandler;
import dev.quoin.api.transport.ApiMethod;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.HeldRequest;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.api.transport.UnaryHandler;
import dev.quoin.core.auth.identity.Authentication;
import dev.quoin.core.response.HeapBudget;
import dev.quoin.core.response.RequestException;
import dev.quoin.core.rpc.ForwardedCall;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import java.nio.ByteBuffer;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Repeats requests that were refused because the auth revision rose while they were in flight. Each new role account
 * raises it, and clients with a certificate do not retry. A refused request had no effect, and each attempt is
 * authenticated and authorized anew. Thread-safe.
 */
public final class AuthRetries {
    private static final Set<String> METHODS = Set.of(
            EtcdMethods.KV_PUT.path(),
            EtcdMethods.KV_DELETE_RANGE.path(),
            EtcdMethods.KV_TXN.path(),
            EtcdMethods.LEASE_REVOKE.path(),
            EtcdMethods.LEASE_LEASES.path(),
            EtcdMethods.LEASE_TIME_TO_LIVE.path());

    /** A new account raises the revision once for each of its roles. */
    private static final int MAX_RETRIES = 100;

    private static final int CALL_BYTES = 128;

    private final Authentication authentication;
    private final HeapBudget copies;

    private AuthRetries(Authentication authentication, HeapBudget copies) {
        this.authentication = authentication;
        this.copies = copies;
    }

    /** Adds retries if a provider checks passwords or tokens. Other members do not pay for copying each write. */
    public static ApiHandler around(ApiHandler api, ExternalUsers users, HeapBudget copies) {
        Authenticator providers = users.providers();
        if (providers == null
                || (providers.passwordCheck().isEmpty()
                        && providers.tokenCheck().isEmpty())) {
            return api;
        }
        return new WrappedApi(api, new AuthRetries(users.authentication(), copies)::wrap);
    }

    private ApiMethod wrap(ApiMethod method) {
        return method instanceof ApiMethod.Unary unary && METHODS.contains(unary.path())
                ? new ApiMethod.Unary(unary.path(), (call, request) -> handle(unary.handler(), call, request))
                : method;
    }

    /** Tries a request only once if there is no memory for its copy. */
    private void handle(UnaryHandler handler, Call call, ByteBuffer request) {
        HeapBudget.Reservation memory = copies.newReservation();
        if (!authentication.isOn() || !memory.tryReserve((long) CALL_BYTES + request.remaining())) {
            handler.handle(call, request);
            return;
        }
        byte[] copy = new byte[request.remaining()];
        request.get(request.position(), copy);
        handler.handle(new Attempt(call, handler, copy, memory, 0), request);
    }

    private final class Attempt extends ForwardedCall {
        private final long revision = authentication.revision();
        private final UnaryHandler handler;
        private final byte[] copy;
        private final HeapBudget.Reservation memory;
        private final int retries;
        private boolean closed;

        Attempt(Call call, UnaryHandler handler, byte[] copy, HeapBudget.Reservation memory, int retries) {
            super(call);
            this.handler = handler;
            this.copy = copy;
            this.memory = memory;
            this.retries = retries;
        }

        /** A transport holds only the original message. */
        @Override
        public @Nullable HeldRequest hold(ByteBuffer request) {
            return retries == 0 ? call.hold(request) : null;
        }

        @Override
        public void close(StatusCode code, String message) {
            if (closed) {
                return;
            }
            closed = true;
            if (retries == MAX_RETRIES || !message.equals(EtcdError.AUTH_OLD_REVISION.text())) {
                end(code, message);
                return;
            }
            call.loop().execute(() -> {
                if (!call.isCancelled() && hasNewerRevision()) {
                    handler.handle(new Attempt(call, handler, copy, memory, retries + 1), ByteBuffer.wrap(copy));
                } else {
                    end(code, message);
                }
            });
        }

        /** Returns false for a revoked token, and for a JWT that an administrator's change has outdated. */
        private boolean hasNewerRevision() {
            try {
                return authentication.of(call).authRevision() > revision;
            } catch (RequestException e) {
                return false;
            }
        }

        private void end(StatusCode code, String message) {
            memory.close();
            call.close(code, message);
        }
    }
}
