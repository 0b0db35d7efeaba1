package dev.quoin.core.auth.token;

import dev.quoin.core.auth.rules.Rules;
import dev.quoin.core.caller.Caller;
import org.jspecify.annotations.Nullable;

/** Issues and validates user tokens. Thread-safe; never blocks. */
public interface Tokens extends AutoCloseable {
    /**
     * Generates the random value for a login's log entry.
     *
     * @return the value from which the members that use simple tokens derive the token
     */
    String generateRandomPart();

    /**
     * Returns true if so many tokens are valid that a user's logins must be slow. Remembered passwords would otherwise
     * let one client use up all tokens within a minute, and lock everybody out.
     */
    default boolean isCrowded(String user) {
        return false;
    }

    /**
     * Applies a login. Called by the apply thread.
     *
     * @param randomPart the value from {@link #generateRandomPart}
     * @param index the log index of the entry
     * @return the token, or an empty string. If the result is empty, the member that responds to the client must create
     *     the token with {@link #sign}
     */
    String assign(String user, String randomPart, long index);

    /**
     * Creates the token for a response if {@link #assign} returned none. Can be slow; do not call it on an event loop.
     *
     * @param passwordId identifies the password that the login was checked against
     * @throws TokenException if this member cannot issue tokens
     */
    String sign(String user, long revision, String passwordId);

    /**
     * Validates a token.
     *
     * @param revision the current auth revision
     * @return the token's user, or null if the token is invalid
     */
    @Nullable
    Caller validate(String token, long revision);

    /**
     * Returns true if the user of a valid token has been deleted or has a new password. Only tokens that
     * {@link #invalidate} cannot remove need this check.
     */
    default boolean isRevoked(String token, Rules rules) {
        return false;
    }

    /**
     * Returns true if a token comes from a login at a later auth revision. Either this member lags, or a restore has
     * lost that revision. Such a token counts as revoked, so check it only after a read barrier.
     */
    default boolean isAhead(String token, Rules rules) {
        return false;
    }

    /** Returns true if a token appears to come from this cluster. It may be expired or forged. */
    default boolean isOwn(String token) {
        return false;
    }

    /** Returns the log index that this member must apply before it can validate a token, or 0 if it can do so now. */
    long requiredIndex(String token);

    /** Called by the apply thread when authentication is enabled. */
    void enabled();

    /** Called by the apply thread when authentication is disabled. Invalidates all tokens. */
    void disabled();

    /** Invalidates the stored tokens of a user. Called by the apply thread. */
    void invalidate(String user);

    @Override
    void close();
}
