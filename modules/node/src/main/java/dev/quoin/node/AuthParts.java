package dev.quoin.node;

import dev.quoin.api.host.Host;
import dev.quoin.api.internal.RareBranch;
import dev.quoin.api.storage.ReadView;
import dev.quoin.core.auth.identity.Authentication;
import dev.quoin.core.auth.password.Passwords;
import dev.quoin.core.auth.state.AuthRows;
import dev.quoin.core.auth.state.LiveRules;
import dev.quoin.core.auth.token.Tokens;
import dev.quoin.core.cluster.StateRules;
import dev.quoin.core.externalauth.ExternalUsers;
import dev.quoin.core.externalauth.Sessions;
import dev.quoin.core.snapshot.ReplaceableBackend;
import java.time.Duration;

/** The authentication and authorization components of a member. */
final class AuthParts {
    final LiveRules rules;
    final Tokens tokens;
    final Passwords passwords;
    final Authentication authentication;
    final Sessions sessions;
    final ExternalUsers external;

    AuthParts(
            AuthOptions options,
            Duration timeout,
            NodeEnvironment environment,
            ReplaceableBackend backend,
            StateRules stateRules,
            CloseStack parts) {
        Host host = environment.host();
        rules = new LiveRules();
        tokens = parts.add(options.tokens().open(host, host.secrets(), false));
        passwords = parts.add(new Passwords(host, host.secrets(), options.passwords()));
        // Under etcd's rules, a token holds the index of the login entry minus 1. A token with index N therefore
        // becomes valid only when entry N + 1 is applied.
        authentication = new Authentication(
                rules, tokens, () -> backend.appliedIndex() - (stateRules.isEtcdCompatible() ? 1 : 0));
        sessions = new Sessions(host.clock(), options.sessionTtl());
        external = new ExternalUsers(environment.providers(), authentication, rules, sessions, timeout);
        // Otherwise a reader could pair a snapshot's values with the permissions that the snapshot revokes.
        backend.beforeSwap(this::load);
    }

    /**
     * Loads the users and roles. The store does not show which entries a snapshot has skipped, so after any change to
     * users or roles, all tokens count as revoked. They are dropped first, so that no thread pairs one with the new
     * revision.
     */
    void load(ReadView state) {
        if (rules.now().revision() != 0 && rules.now().revision() != AuthRows.revision(state)) {
            RareBranch.TOKENS_DROPPED_BY_SNAPSHOT.reached();
            tokens.disabled();
        }
        if (AuthRows.enabled(state)) {
            tokens.enabled();
        }
        rules.reload(state);
    }
}
