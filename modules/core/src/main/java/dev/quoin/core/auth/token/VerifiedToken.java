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
    /** Returns true if the user was deleted or got a new password after the login. */
    boolean isRevoked(Rules rules) {
        if (Long.compareUnsigned(caller.authRevision(), rules.revision()) > 0) {
            // This member may not have applied the change that created the user or set the password.
            return false;
        }
        PasswordVersion current = rules.password(caller.username());
        if (current == null) {
            return true;
        }
        return passwordId == null ? caller.authRevision() < current.since() : !passwordId.equals(current.id());
    }
}
