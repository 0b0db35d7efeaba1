package dev.quoin.api.auth;

import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** Checks passwords with a server, such as a directory. After a successful check, the cluster issues a token. */
@FunctionalInterface
public interface PasswordCheck {
    /**
     * Checks a login whose name is not a user of the cluster. The name and the password are untrusted, but not empty.
     *
     * <p>Thread: one of a few that serve only this check, concurrently. Blocks: at most for the timeout.
     *
     * @param timeout the time after which the member interrupts the thread and ignores the result
     * @return the user, or {@link Identity#anonymous} for a refusal. The member puts the provider's name and a colon
     *     before the user's name. The stage fails if the server is unavailable; the member logs that exception.
     */
    CompletionStage<Identity> check(String name, String password, Duration timeout);
}
