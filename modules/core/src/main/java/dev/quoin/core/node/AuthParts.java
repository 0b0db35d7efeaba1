package dev.quoin.core.node;

import dev.quoin.api.host.Host;
import dev.quoin.core.auth.identity.Authentication;
import dev.quoin.core.auth.identity.PendingLogins;
import dev.quoin.core.auth.password.Passwords;
import dev.quoin.core.auth.state.LiveRules;
import dev.quoin.core.auth.token.Tokens;
import dev.quoin.core.cluster.StateRules;
import dev.quoin.core.snapshot.ReplaceableBackend;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import java.time.Duration;

/** The authentication and authorization components of a member. */
final class AuthParts {
    final LiveRules rules;
    final Tokens tokens;
    final Passwords passwords;
    final Authentication authentication;
    final PendingLogins arriving;

    AuthParts(
            AuthOptions options,
            Duration timeout,
            Host host,
            ReplaceableBackend backend,
            Store store,
            StateRules stateRules,
            CloseStack parts) {
        try (StoreView view = store.openView()) {
            rules = new LiveRules(view.backend());
        }
        tokens = parts.add(
                options.tokens().open(host, host.secrets(), rules.now().enabled()));
        passwords = parts.add(new Passwords(host, host.secrets(), options.passwords()));
        authentication = new Authentication(rules, tokens);
        // Under etcd's rules, a token holds the index of the login entry minus 1. A token with index N therefore
        // becomes valid only when entry N + 1 is applied.
        arriving = parts.add(new PendingLogins(
                authentication,
                () -> backend.appliedIndex() - (stateRules.isEtcdCompatible() ? 1 : 0),
                host,
                timeout.toNanos()));
    }
}
