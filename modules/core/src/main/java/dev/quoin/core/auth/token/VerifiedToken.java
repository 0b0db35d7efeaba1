package dev.quoin.core.auth.token;

import dev.quoin.core.auth.rules.PasswordVersion;
import dev.quoin.core.auth.rules.Rules;
import dev.quoin.core.caller.Caller;
import org.jspecify.annotations.Nullable;

/**
 * The claims of a token whose signature has been verified.
 *
 * @param caller the token's user
 * @param passwordId identifies the password of the login; null if etcd or an earlier release issued the token
 * @param begin the start of validity in epoch seconds, inclusive
 * @param end the end of validity in epoch seconds, exclusive
 * @param keys the keys that verified the signature
 */
record VerifiedToken(Caller caller, @Nullable String passwordId, long begin, long end, SigningKeys keys) {
    /** Returns true if a Quoin member issued the token at an auth revision that the rules have not reached. */
    boolean isAhead(Rules rules) {
        return passwordId != null && hasLaterRevision(rules);
    }

    private boolean hasLaterRevision(Rules rules) {
        return Long.compareUnsigned(caller.authRevision(), rules.revision()) > 0;
    }

    /** Returns true if the user was deleted or got a new password after the login, or if a restore lost the login. */
    boolean isRevoked(Rules rules) {
        if (hasLaterRevision(rules)) {
            // A token that is ahead has waited for a read barrier, so its revision is not in this cluster's history.
            // Other tokens must stay valid: external issuers choose a high revision to survive auth changes.
            return passwordId != null;
        }
        PasswordVersion current = rules.password(caller.username());
        if (current == null) {
            return true;
        }
        return passwordId == null ? caller.authRevision() < current.since() : !passwordId.equals(current.id());
    }
}
