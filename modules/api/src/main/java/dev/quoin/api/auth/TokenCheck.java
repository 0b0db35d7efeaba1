package dev.quoin.api.auth;

import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** Checks tokens with a server. The member caches an accepted token for {@code --auth-token-ttl}. */
@FunctionalInterface
public interface TokenCheck {
    /**
     * Checks a token that {@link Authenticator#identify} has not recognized. After a refusal, the member calls
     * {@code identify} again. A provider that only lacks a key can therefore fetch it, and return a refusal.
     *
     * <p>Thread: one of a few that serve only this check, concurrently. Blocks: at most for the timeout.
     *
     * @param timeout the time after which the member interrupts the thread and ignores the result
     * @return the user, or {@link Identity#anonymous} for a refusal. The member puts the provider's name and a colon
     *     before the user's name. The stage fails if the server is unavailable; the member logs that exception.
     */
    CompletionStage<Identity> check(String token, Duration timeout);
}
