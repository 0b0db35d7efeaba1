package dev.quoin.core.externalauth;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.quoin.api.auth.Identity;
import dev.quoin.api.support.InProcessCall;
import dev.quoin.api.transport.ApiHandler;
import dev.quoin.api.transport.ApiMethod;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.auth.rules.Grants;
import dev.quoin.core.auth.rules.Rules;
import dev.quoin.core.auth.state.LiveRules;
import dev.quoin.core.response.Decoding;
import dev.quoin.protocol.auth.UserAddOptions;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthUserAddRequest;
import dev.quoin.protocol.rpc.AuthUserGrantRoleRequest;
import dev.quoin.protocol.rpc.AuthUserListRequest;
import dev.quoin.protocol.rpc.AuthUserListResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Creates one user without a password for each combination of roles that external users have. Their requests enter the
 * log under that account. etcd and earlier releases therefore authorize each entry exactly as this release does, in a
 * mixed cluster and after a downgrade. They would ignore roles in the entry itself, and skip the write. Thread-safe.
 */
final class RoleAccounts {
    private static final String PREFIX = Rules.ROLE_ACCOUNT_PREFIX;

    /** Is never created, so the core also denies it the methods that need no role, such as granting a lease. */
    static final String BLOCKED = PREFIX + "blocked";

    /** Accounts that are created at the same time can exceed this limit. */
    private static final int MAX_ACCOUNTS = 1000;

    private final LiveRules rules;
    private final ApiHandler api;

    private final Map<String, CompletableFuture<ByteString>> pending = new ConcurrentHashMap<>();

    /** The auth revision at which the limit was last reached. Refusals at this revision need no further count. */
    private volatile long fullAt;

    RoleAccounts(LiveRules rules, ApiHandler api) {
        this.rules = rules;
        this.api = api;
    }

    /** Returns the existing roles that the user's groups name, in order. */
    static List<String> roles(Identity user, Rules rules) {
        return user.groups().stream()
                .filter(group -> !group.equals(Grants.ROOT_ROLE) && rules.roleBytes(group) > 0)
                .sorted()
                .toList();
    }

    /** Returns true if a name belongs to a role account that does not exist. */
    static boolean isDeleted(String name, Rules rules) {
        return name.startsWith(PREFIX) && !name.equals(BLOCKED) && rules.grants(name) == null;
    }

    private static String name(List<String> roles) {
        return PREFIX + Texts.digest(Texts.join(roles.stream()));
    }

    /** Returns the account under which the user acts, or null if it has to be prepared. */
    @Nullable
    String find(Identity user) {
        Rules now = rules.now();
        if (user.groups().isEmpty() || now.grants(user.name()) != null) {
            return user.name();
        }
        List<String> roles = roles(user, now);
        String name = name(roles);
        Grants grants = now.grants(name);
        return grants != null && roles.stream().allMatch(grants::has) ? name : null;
    }

    /** Creates or completes the user's account, and returns its name. Several members may do this at the same time. */
    CompletableFuture<String> prepare(Identity user) {
        String found = find(user);
        List<String> roles = roles(user, rules.now());
        if (found != null || roles.isEmpty()) {
            return CompletableFuture.completedFuture(found == null ? user.name() : found);
        }
        String name = name(roles);
        CompletableFuture<ByteString> created = pending.computeIfAbsent(name, _ -> create(name, roles));
        return created.whenComplete((_, _) -> pending.remove(name, created)).thenApply(_ -> name);
    }

    private CompletableFuture<Boolean> hasSpaceFor(String name) {
        Rules now = rules.now();
        boolean exists = now.grants(name) != null;
        if (exists || now.revision() == fullAt) {
            return CompletableFuture.completedFuture(exists);
        }
        return asRoot(EtcdMethods.AUTH_USER_LIST, AuthUserListRequest.getDefaultInstance())
                .thenApply(response -> {
                    boolean isFull = countAccounts(response) >= MAX_ACCOUNTS;
                    fullAt = isFull ? now.revision() : 0;
                    return !isFull;
                });
    }

    private static long countAccounts(ByteString response) {
        return Decoding.parse(() -> AuthUserListResponse.parseFrom(response)).getUsersList().stream()
                .filter(user -> user.startsWith(PREFIX))
                .count();
    }

    private CompletableFuture<ByteString> create(String name, List<String> roles) {
        CompletableFuture<ByteString> done = hasSpaceFor(name).thenCompose(hasSpace -> {
            if (!hasSpace) {
                throw new IllegalStateException("too many role accounts; delete old users named " + PREFIX + "*");
            }
            return asRoot(
                    EtcdMethods.AUTH_USER_ADD,
                    AuthUserAddRequest.newBuilder()
                            .setName(name)
                            .setOptions(UserAddOptions.newBuilder().setNoPassword(true))
                            .build());
        });
        for (String role : roles) {
            done = done.thenCompose(_ -> asRoot(
                    EtcdMethods.AUTH_USER_GRANT_ROLE,
                    AuthUserGrantRoleRequest.newBuilder()
                            .setUser(name)
                            .setRole(role)
                            .build()));
        }
        return done;
    }

    /** Uses the client API, so that the change is audited and respects the heap limit. */
    private CompletableFuture<ByteString> asRoot(EtcdMethods method, MessageLite request) {
        RootCall call = new RootCall(method);
        ApiMethod.Unary served = (ApiMethod.Unary) Objects.requireNonNull(api.method(method.path()));
        served.handler().handle(call, ByteBuffer.wrap(request.toByteArray()));
        return call.done;
    }

    /** Its steps run one after another and never block, so it needs no event loop. */
    private static final class RootCall extends InProcessCall {
        final CompletableFuture<ByteString> done = new CompletableFuture<>();
        private ByteString response = ByteString.EMPTY;

        RootCall(EtcdMethods method) {
            super(method.path());
        }

        @Override
        public Identity identity() {
            return new Identity(Rules.ROOT_USER, Identity.CERTIFICATE);
        }

        @Override
        public @Nullable String header(String name) {
            return null;
        }

        @Override
        public String remoteAddress() {
            return "role-accounts";
        }

        @Override
        public Executor loop() {
            return Runnable::run;
        }

        @Override
        public void send(ByteBuffer message) {
            response = ByteString.copyFrom(message.duplicate());
        }

        @Override
        public void close(StatusCode code, String text) {
            if (code == StatusCode.OK || text.equals(EtcdError.USER_ALREADY_EXIST.text())) {
                done.complete(response);
            } else {
                done.completeExceptionally(
                        new IllegalStateException("cannot create the account for the user's roles: " + text));
            }
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void request(int messages) {
            // A unary call has no further messages.
        }

        @Override
        public boolean isCancelled() {
            return false;
        }
    }
}
