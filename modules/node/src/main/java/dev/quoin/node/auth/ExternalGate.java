package dev.quoin.node.auth;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.Credentials;
import dev.quoin.api.auth.Identity;
import dev.quoin.api.auth.TokenCheck;
import dev.quoin.api.consensus.Priority;
import dev.quoin.api.transport.ApiHandler;
import dev.quoin.api.transport.ApiMethod;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.CallListener;
import dev.quoin.api.transport.StreamHandler;
import dev.quoin.api.transport.UnaryHandler;
import dev.quoin.core.auth.identity.DeferredStream;
import dev.quoin.core.read.LinearizableReads;
import dev.quoin.core.response.CallResponses;
import dev.quoin.core.response.HeapBudget;
import dev.quoin.core.response.RequestException;
import dev.quoin.protocol.error.EtcdError;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Identifies external users before their calls reach the API, for all transports. A call waits here for a provider's
 * check, for a session from another member, or for its role account. Calls of local users never wait. A call with a
 * refused token passes unchanged, so that the core rejects, counts and audits it. Thread-safe.
 */
public final class ExternalGate implements ApiHandler {
    /** Matches the tokens of local users even if this member has dropped them, or has not applied their login. */
    private static final Pattern SIMPLE_TOKEN = Pattern.compile("[a-zA-Z]{16}\\.\\d+");

    private static final int CALL_BYTES = 512;

    private final Map<String, ApiMethod> methods = new LinkedHashMap<>();
    private final Map<String, CompletableFuture<Identity>> checking = new ConcurrentHashMap<>();
    private final ExternalUsers users;
    private final @Nullable TokenCheck tokens;
    private final RoleAccounts accounts;
    private final LinearizableReads reads;
    private final HeapBudget forProviders;
    private final HeapBudget forCluster;

    /** Wraps a complete API. Calls that wait for a provider have their own budget, which a dead provider exhausts. */
    public ExternalGate(ApiHandler api, ExternalUsers users, LinearizableReads reads, Supplier<HeapBudget> budgets) {
        this.users = users;
        this.tokens = Optional.ofNullable(users.providers())
                .flatMap(Authenticator::tokenCheck)
                .orElse(null);
        this.accounts = new RoleAccounts(users.rules(), api);
        this.reads = reads;
        this.forProviders = budgets.get();
        this.forCluster = budgets.get();
        api.methods().forEach(method -> methods.put(method.path(), wrap(method)));
    }

    @Override
    public @Nullable ApiMethod method(String path) {
        return methods.get(path);
    }

    @Override
    public Collection<ApiMethod> methods() {
        return methods.values();
    }

    private ApiMethod wrap(ApiMethod method) {
        return switch (method) {
            case ApiMethod.Unary unary ->
                new ApiMethod.Unary(unary.path(), (call, request) -> handle(unary.handler(), call, request));
            case ApiMethod.Streaming stream ->
                new ApiMethod.Streaming(stream.path(), stream.kind(), call -> open(stream.handler(), call));
        };
    }

    private void handle(UnaryHandler handler, Call call, ByteBuffer request) {
        String token = users.authentication().externalToken(call);
        if (token == null) {
            handler.handle(call, request);
            return;
        }
        Arrival arrival = new Arrival(call, token);
        if (arrival.tryIdentify()) {
            handler.handle(arrival.identified, request);
            return;
        }
        ByteBuffer copy = ByteBuffer.allocate(request.remaining())
                .put(request.duplicate())
                .flip();
        arrival.await(copy.remaining(), () -> handler.handle(arrival.identified, copy));
    }

    private CallListener open(StreamHandler handler, Call call) {
        String token = users.authentication().externalToken(call);
        if (token == null) {
            return handler.open(call);
        }
        Arrival arrival = new Arrival(call, token);
        if (arrival.tryIdentify()) {
            return handler.open(arrival.identified);
        }
        DeferredStream stream = new DeferredStream(call, _ -> handler.open(arrival.identified));
        arrival.await(0, stream::open);
        return stream;
    }

    /** Asks the providers once for all calls that wait with the same token. */
    private CompletableFuture<Identity> check(TokenCheck provider, String token) {
        CompletableFuture<Identity> result = checking.computeIfAbsent(
                token,
                _ -> provider.check(token, users.timeout())
                        .toCompletableFuture()
                        .thenApply(user -> {
                            if (user.isKnown()) {
                                users.sessions().add(users.sessions().create(token, user));
                            }
                            return user;
                        }));
        return result.whenComplete((_, _) -> checking.remove(token, result));
    }

    /** A call with a token that may be external. Owned by the call's event loop. */
    private final class Arrival {
        private final Call call;
        private final String token;
        private Call identified;
        private Identity user = Identity.anonymous();
        private Supplier<Identity> current = Identity::anonymous;

        Arrival(Call call, String token) {
            this.call = call;
            this.token = token;
            this.identified = call;
        }

        /** Returns true if the call can proceed without waiting. */
        boolean tryIdentify() {
            if (!isSession() && call.identity().isByToken()) {
                user = call.identity();
                current = call::currentIdentity;
                return user.groups().isEmpty() || tryAccount();
            }
            if (!isSession()
                    && (tokens == null
                            || token.isEmpty()
                            || token.length() > ExternalUsers.MAX_CREDENTIAL_LENGTH
                            || SIMPLE_TOKEN.matcher(token).matches())) {
                return true;
            }
            return findSession() && tryAccount();
        }

        private boolean isSession() {
            return token.startsWith(Sessions.TOKEN_PREFIX);
        }

        private boolean findSession() {
            Sessions.Session session = users.sessions().find(token);
            if (session != null) {
                user = session.user();
                current = () -> users.sessions().user(session);
            }
            return session != null;
        }

        private boolean tryAccount() {
            String account = accounts.find(user);
            if (account != null) {
                actAs(account);
            }
            return account != null;
        }

        private void actAs(String account) {
            identified = new ExternalCall(call, users.rules(), current, account);
        }

        void await(int bytes, Runnable proceed) {
            TokenCheck provider = tokens;
            if (provider == null || isSession() || user.isKnown()) {
                awaitCluster(bytes, proceed);
                return;
            }
            waitFor(forProviders, bytes, () -> check(provider, token), _ -> {
                if (!findSession()) {
                    identifyAgain();
                }
                if (!user.isByToken() || tryAccount()) {
                    proceed.run();
                } else {
                    awaitCluster(bytes, proceed);
                }
            });
        }

        /** Asks the providers directly, because a transport may keep its first result. */
        private void identifyAgain() {
            Authenticator providers = Objects.requireNonNull(users.providers());
            Credentials credentials = new Credentials(Authenticator.Listener.CLIENT, List.of(), token);
            current = () -> providers.identify(credentials);
            user = current.get();
        }

        /** Catches up with the sessions and roles of the cluster, and then prepares the account. */
        private void awaitCluster(int bytes, Runnable proceed) {
            waitFor(forCluster, bytes, this::barrier, _ -> {
                if (!user.isKnown() && !findSession()) {
                    proceed.run();
                    return;
                }
                waitFor(forCluster, bytes, () -> accounts.prepare(user), account -> {
                    actAs(account);
                    proceed.run();
                });
            });
        }

        private CompletableFuture<Boolean> barrier() {
            CompletableFuture<Boolean> passed = new CompletableFuture<>();
            reads.begin(
                    call.loop(),
                    Priority.NORMAL,
                    () -> passed.complete(true),
                    error -> passed.completeExceptionally(new RequestException(error)));
            return passed;
        }

        private <T> void waitFor(HeapBudget budget, int bytes, Supplier<CompletableFuture<T>> step, Consumer<T> then) {
            HeapBudget.Reservation memory = budget.newReservation();
            if (!memory.tryReserve((long) CALL_BYTES + token.length() + bytes)) {
                CallResponses.fail(call, EtcdError.REQUEST_TOO_MANY_REQUESTS);
                return;
            }
            var _ = step.get().whenComplete((result, failure) -> {
                memory.close();
                call.loop().execute(() -> {
                    if (failure instanceof RequestException refusal) {
                        CallResponses.fail(call, refusal);
                    } else if (failure != null) {
                        ExternalUsers.fail(call, failure);
                    } else if (!CallResponses.closeIfCancelled(call)) {
                        then.accept(result);
                    }
                });
            });
        }
    }
}
