package dev.quoin.core.auth.token;

import dev.quoin.core.caller.Caller;
import dev.quoin.core.response.RequestException;
import dev.quoin.protocol.error.EtcdError;
import org.jspecify.annotations.Nullable;

/** Disables tokens. Users are identified only by certificates, and every login fails. */
final class NoTokens implements Tokens {
    @Override
    public String generateRandomPart() {
        // Fail before the login is proposed, because a member with simple tokens would accept it.
        throw new RequestException(EtcdError.AUTH_FAILED);
    }

    @Override
    public String assign(String user, String randomPart, long index) {
        throw new RequestException(EtcdError.AUTH_FAILED);
    }

    @Override
    public String sign(String user, long revision, String passwordId) {
        throw new RequestException(EtcdError.AUTH_FAILED);
    }

    @Override
    public @Nullable Caller validate(String token, long revision) {
        return null;
    }

    @Override
    public long requiredIndex(String token) {
        return 0;
    }

    @Override
    public void enabled() {
        // There is no state to update.
    }

    @Override
    public void disabled() {
        // There is no state to update.
    }

    @Override
    public void invalidate(String user) {
        // There is no state to update.
    }

    @Override
    public void close() {
        // There are no resources to release.
    }
}
