package dev.quoin.core.auth.identity;

import dev.quoin.api.auth.Credentials;
import dev.quoin.api.auth.Identity;
import dev.quoin.api.transport.Call;
import dev.quoin.core.auth.rules.Access;
import dev.quoin.core.auth.rules.MethodRules;
import dev.quoin.core.auth.rules.Rules;
import dev.quoin.core.auth.state.LiveRules;
import dev.quoin.core.auth.token.Tokens;
import dev.quoin.core.caller.Caller;
import dev.quoin.core.caller.Callers;
import dev.quoin.core.response.RequestException;
import dev.quoin.core.store.KeyRange;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.method.MethodKind;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the user who made a call, and finds that user's permissions. A token takes precedence over a certificate,
 * whether Quoin or an authentication provider issued the token. No credentials are required while authentication is
 * disabled. Thread-safe; never blocks.
 */
public final class Authentication implements Callers {
    private static final String TOKEN = "token";
    private static final String AUTHORIZATION = "authorization";
    /**
     * The header that marks calls from the gRPC gateway. Such calls carry the gateway's certificate, not the client's.
     */
    private static final String GATEWAY_HEADER = "grpcgateway-accept";

    private final LiveRules rules;
    private final Tokens tokens;
    private final LongSupplier lastLogin;
    private final ProviderTokens providerTokens = new ProviderTokens();
    private volatile Caller root = Caller.ANONYMOUS;

    /**
     * Creates an authenticator that uses the given rules and tokens.
     *
     * @param lastLogin supplies the highest index that a simple token can have if its login is applied
     */
    public Authentication(LiveRules rules, Tokens tokens, LongSupplier lastLogin) {
        this.lastLogin = lastLogin;
        this.rules = rules;
        this.tokens = tokens;
    }

    /** Returns true if authentication is enabled. */
    public boolean isOn() {
        return rules.now().enabled();
    }

    /** Returns the current users and roles. */
    public Rules rules() {
        return rules.now();
    }

    /** Returns the current auth revision. */
    public long revision() {
        return rules.now().revision();
    }

    /** Returns a number that changes with the permissions. Enabling authentication does not raise the revision. */
    public long version() {
        Rules now = rules.now();
        return now.enabled() ? now.revision() : -1;
    }

    @Override
    public Caller of(Call call) {
        return of(call, rules.now());
    }

    Caller of(Call call, Rules now) {
        if (!now.enabled() || isPublicMethod(call.method())) {
            return Caller.ANONYMOUS;
        }
        String token = token(call);
        if (token == null) {
            return byCertificate(call, now);
        }
        Caller caller = providerTokens.find(call, token, now.revision());
        if (caller == null) {
            caller = tokens.validate(token, now.revision());
            if (caller != null && tokens.isRevoked(token, now)) {
                // etcd returns this error if such a token accesses a key. It makes clients log in again.
                throw new RequestException(EtcdError.AUTH_OLD_REVISION);
            }
        }
        if (caller == null) {
            caller = providerTokens.query(call, token, now.revision());
        }
        if (caller == null) {
            throw new RequestException(EtcdError.INVALID_AUTH_TOKEN);
        }
        // A new role account does not outdate a JWT. The entry gets the current revision, so all releases apply it.
        return now.onlyRoleAccountsChangedSince(caller.authRevision())
                ? Caller.of(caller.username(), now.revision())
                : caller;
    }

    /**
     * Returns true if a method needs no credentials. This includes the login method, because a client with an expired
     * token must be able to log in again.
     */
    private static boolean isPublicMethod(String method) {
        MethodRules known = MethodRules.find(method);
        return known != null && known.guard() == MethodRules.Guard.PUBLIC;
    }

    /** Counts as a use of the call's token, so that it does not expire here while another member serves its calls. */
    public void renewToken(Call call) {
        String token = isOn() ? token(call) : null;
        if (token != null && !call.identity().isByToken()) {
            tokens.validate(token, revision());
        }
    }

    /** Returns true if the call carries a token, whether or not the token is valid. */
    public boolean hasToken(Call call) {
        return token(call) != null;
    }

    /** Returns the call's token, or null if the call needs none or the token is known to be a local user's. */
    public @Nullable String externalToken(Call call) {
        String token = isOn() && !isPublicMethod(call.method()) ? token(call) : null;
        return token != null && (providerTokens.contains(token) || !tokens.isOwn(token)) ? token : null;
    }

    private static @Nullable String token(Call call) {
        String token = call.header(TOKEN);
        if (token == null) {
            token = call.header(AUTHORIZATION);
        }
        return token == null ? null : Credentials.bare(token);
    }

    private static Caller byCertificate(Call call, Rules now) {
        Identity identity = call.identity();
        return identity.isKnown() && call.header(GATEWAY_HEADER) == null
                ? Caller.of(identity.name(), now.revision())
                : Caller.ANONYMOUS;
    }

    /**
     * Returns true if the call's token may come from entries that this member has not applied, so that it needs a read
     * barrier. If the token is still unknown after the barrier, the cluster never issued it, or lost it in a restore.
     */
    public boolean isTokenAhead(Call call) {
        Rules now = rules.now();
        String token = now.enabled() && !isPublicMethod(call.method()) ? token(call) : null;
        if (token == null) {
            return false;
        }
        long login = tokens.requiredIndex(token);
        // A provider's token may look like a simple token.
        if (login != 0 && !call.identity().isByToken()) {
            return Long.compareUnsigned(login, lastLogin.getAsLong()) > 0;
        }
        // Skip the tokens of an authentication provider, because a failed verification is not cached.
        return providerTokens.find(call, token, now.revision()) == null && tokens.isAhead(token, now);
    }

    /** Returns the caller for requests that this member makes on its own behalf. */
    public Caller root() {
        Rules now = rules.now();
        if (!now.enabled()) {
            return Caller.ANONYMOUS;
        }
        Caller known = root;
        if (known.authRevision() != now.revision()) {
            known = Caller.of(Rules.ROOT_USER, now.revision());
            root = known;
        }
        return known;
    }

    /** Returns the permissions of a caller. */
    public Access access(Caller caller) {
        return new Access(rules.now(), caller);
    }

    /** Returns the permissions of a call. Looks up the token's user each time this method is called. */
    public Access access(Call call) {
        // Read the rules once. A change between two reads would outdate a caller who has just been authenticated.
        Rules now = rules.now();
        Caller caller = of(call, now);
        if (caller.isFromProvider() && hasManyRequests(call.method()) && !isStill(caller, call.currentIdentity())) {
            throw new RequestException(EtcdError.INVALID_AUTH_TOKEN);
        }
        return new Access(now, caller);
    }

    private static boolean isStill(Caller caller, Identity current) {
        return current.isByToken() && current.name().equals(caller.username());
    }

    /** Returns true for the streams on which a client can still send requests after its token has expired. */
    private static boolean hasManyRequests(String method) {
        EtcdMethods known = EtcdMethods.find(method);
        return known != null && known.kind() == MethodKind.BIDIRECTIONAL;
    }

    /**
     * Requires read permission on a range.
     *
     * @throws RequestException if the caller lacks it
     */
    public void requireRead(Call call, KeyRange range) {
        if (isOn()) {
            access(call).requireRead(range);
        }
    }

    /** Returns etcd's cancel reason if the caller may not watch the range, or null if it may. */
    public @Nullable String watchRefusal(Call call, KeyRange range) {
        try {
            requireRead(call, range);
            return null;
        } catch (RequestException e) {
            return "rpc error: code = " + codeName(e.error()) + " desc = " + e.text();
        }
    }

    private static String codeName(EtcdError error) {
        return switch (error) {
            case INVALID_AUTH_TOKEN -> "Unauthenticated";
            case AUTH_OLD_REVISION, USER_EMPTY -> "InvalidArgument";
            default -> "PermissionDenied";
        };
    }
}
