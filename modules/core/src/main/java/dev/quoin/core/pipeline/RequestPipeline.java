package dev.quoin.core.pipeline;

import dev.quoin.api.transport.ApiHandler;
import dev.quoin.api.transport.ApiMethod;
import dev.quoin.api.transport.MethodKind;
import dev.quoin.api.transport.StreamHandler;
import dev.quoin.api.transport.UnaryHandler;
import dev.quoin.core.externalauth.AuthRetries;
import dev.quoin.core.externalauth.ExternalGate;
import dev.quoin.core.limit.LimitStage;
import dev.quoin.core.rpc.ApiMeters;
import dev.quoin.core.rpc.ApiMethods;
import dev.quoin.core.rpc.CallAdmission;
import dev.quoin.core.rpc.MethodGuards;
import dev.quoin.core.rpc.TokenWaits;
import dev.quoin.core.rpc.UnaryMethod;
import dev.quoin.protocol.method.EtcdMethods;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The stages that a call passes before its handler, such as {@code KvService.put}. Each stage runs on the call's event
 * loop, and may reject the call, or delay it without blocking.
 *
 * <ol>
 *   <li><b>Identify</b> ({@link ExternalGate}) resolves an external user's token to an account. It is first because all
 *       later stages read the identity. It passes a bad token on, so that Authorize rejects it and Meter records that.
 *       It rejects a call itself, unmetered, only if it cannot complete the check: the provider fails, too many calls
 *       wait, or the member cannot serve.
 *   <li><b>Retry</b> ({@link AuthRetries}) repeats a request that a new auth revision has outdated, if an
 *       authentication provider is configured. Each attempt passes all later stages again.
 *   <li><b>Meter</b> ({@link ApiMeters}) counts, times, audits and traces the call, including a rejection by a later
 *       stage. No other code meters calls.
 *   <li><b>Admit</b> ({@link CallAdmission}) serves, relays or rejects the call, depending on this member's role and
 *       condition. It precedes the token checks, because a stalled member may never apply the caller's login.
 *   <li><b>Await the token</b> ({@link TokenWaits}) delays the call until this member has applied the entries that its
 *       token depends on. Otherwise a lagging member would reject a valid token.
 *   <li><b>Limit</b> ({@link LimitStage}) delays or rejects the calls of a user or address that an operator has
 *       limited. It needs the user, so it follows the wait for the token, and the leader applies it to a relayed call.
 *       Internal calls skip it, because their client's call has passed it, and some of them clean up after that client.
 *   <li><b>Authorize</b> ({@link MethodGuards}) determines the caller, and checks the method's guard.
 *   <li><b>Canonicalize</b> ({@link CanonicalRequests}) rejects a malformed request, and drops unknown fields. It skips
 *       puts, ranges and transactions, whose handlers have their own decoders.
 * </ol>
 *
 * <p>The handler checks the permissions that depend on the request. For a put, Authorize only validates the token; the
 * handler then decodes the request, checks the store's quota, the key's permission and the prefix quotas, and proposes
 * it. The apply thread checks a write's permission again. A handler whose call stays open also ends it when its access
 * is revoked, with {@code StreamAccess}.
 *
 * <p>The stages are linked when a method is registered, so the linking allocates nothing for a call. All methods must
 * be registered before the first call; the pipeline is then immutable. As an {@link ApiHandler}, it serves direct
 * calls.
 */
public final class RequestPipeline implements ApiMethods {
    /** The ways in which a call reaches this member. They differ only in the stages Identify and Limit. */
    private enum Origin {
        /** A client has called through a transport. */
        DIRECT,
        /** Another member has relayed a unary call from its stage Admit, along with the identity that it found. */
        RELAYED,
        /** This member calls itself, for a lock, an election or a role account. The call already has its identity. */
        INTERNAL
    }

    private final Endpoint direct = new Endpoint(Origin.DIRECT);
    private final Endpoint relayed = new Endpoint(Origin.RELAYED);
    private final Endpoint internal = new Endpoint(Origin.INTERNAL);
    private final ExternalGate gate;
    private final AuthRetries retries;
    private final ApiMeters meters;
    private final CallAdmission admission;
    private final TokenWaits tokens;
    private final LimitStage limits;
    private final MethodGuards guards;

    /**
     * Creates a pipeline without methods.
     *
     * @param gate creates the first stage from the API for internal calls, through which it adds role accounts
     */
    public RequestPipeline(
            Function<ApiHandler, ExternalGate> gate,
            AuthRetries retries,
            ApiMeters meters,
            CallAdmission admission,
            TokenWaits tokens,
            LimitStage limits,
            MethodGuards guards) {
        this.gate = gate.apply(internal);
        this.retries = retries;
        this.meters = meters;
        this.admission = admission;
        this.tokens = tokens;
        this.limits = limits;
        this.guards = guards;
    }

    /** Lists the stages of a unary call. Those after {@code guards} are {@link UnaryMethod}s, and get the caller. */
    private Stage<UnaryHandler, UnaryMethod> unaryStages(Origin origin) {
        Stage<UnaryHandler, UnaryHandler> identify = switch (origin) {
            case DIRECT -> gate::unary;
            case RELAYED -> gate::relayed;
            case INTERNAL -> Stage.skipped();
        };
        Stage<UnaryHandler, UnaryHandler> limit = origin == Origin.INTERNAL ? Stage.skipped() : limits::unary;
        return identify.then(retries::unary)
                .then(meters::unary)
                .then(admission::unary)
                .then(tokens::unary)
                .then(limit)
                .then(guards::unary)
                .then(CanonicalRequests::unary);
    }

    /** Lists the stages of a stream. It opens without a request, so there is nothing to retry or canonicalize. */
    private Stage<StreamHandler, StreamHandler> streamStages(Origin origin) {
        Stage<StreamHandler, StreamHandler> identify = origin == Origin.INTERNAL ? Stage.skipped() : gate::stream;
        Stage<StreamHandler, StreamHandler> limit = origin == Origin.INTERNAL ? Stage.skipped() : limits::stream;
        return identify.then(meters::stream)
                .then(admission::stream)
                .then(tokens::stream)
                .then(limit)
                .then(guards::stream);
    }

    @Override
    public void unary(EtcdMethods method, UnaryMethod handler) {
        direct.addUnary(method, handler);
        relayed.addUnary(method, handler);
        internal.addUnary(method, handler);
    }

    @Override
    public void streaming(EtcdMethods method, StreamHandler handler) {
        direct.addStream(method, handler);
        internal.addStream(method, handler);
    }

    @Override
    public @Nullable ApiMethod method(String path) {
        return direct.method(path);
    }

    @Override
    public Collection<ApiMethod> methods() {
        return direct.methods();
    }

    /** Returns the API for the calls that other members relay. It has no streams. */
    public ApiHandler forRelayedCalls() {
        return relayed;
    }

    /** Returns the API for this member's own calls. It also has the methods that are registered later. */
    public ApiHandler forInternalCalls() {
        return internal;
    }

    /**
     * One or more consecutive stages.
     *
     * @param <H> the handler type through which a call enters
     * @param <N> the handler type to which the call is passed on
     */
    private interface Stage<H, N> {
        /** Returns a handler that runs this stage and then {@code next}, or {@code next} if the method skips it. */
        H link(EtcdMethods method, N next);

        default <L> Stage<H, L> then(Stage<N, L> following) {
            return (method, next) -> link(method, following.link(method, next));
        }

        static <H> Stage<H, H> skipped() {
            return (_, next) -> next;
        }
    }

    /** The methods for calls of one origin, by path. */
    private final class Endpoint implements ApiHandler {
        private final Map<String, ApiMethod> methods = new HashMap<>();
        private final Origin origin;

        Endpoint(Origin origin) {
            this.origin = origin;
        }

        void addUnary(EtcdMethods method, UnaryMethod handler) {
            UnaryHandler first = unaryStages(origin).link(method, handler);
            methods.put(method.path(), new ApiMethod.Unary(method.path(), first));
        }

        void addStream(EtcdMethods method, StreamHandler handler) {
            StreamHandler first = streamStages(origin).link(method, handler);
            MethodKind kind = MethodKind.valueOf(method.kind().name());
            methods.put(method.path(), new ApiMethod.Streaming(method.path(), kind, first));
        }

        @Override
        public @Nullable ApiMethod method(String path) {
            return methods.get(path);
        }

        @Override
        public Collection<ApiMethod> methods() {
            return methods.values();
        }
    }
}
