package dev.quoin.core.externalauth;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.auth.identity.Authentication;
import dev.quoin.core.auth.state.LiveRules;
import dev.quoin.core.caller.Caller;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * The components that admit external users.
 *
 * @param providers the combined providers, or null. Their checks must not block, must end within their timeout, and
 *     must return names and groups with the provider's prefix
 * @param timeout the limit for one check, including its time in the queue
 */
public record ExternalUsers(
        @Nullable Authenticator providers,
        Authentication authentication,
        LiveRules rules,
        Sessions sessions,
        Duration timeout) {
    /** Longer credentials are refused without a check. */
    static final int MAX_CREDENTIAL_LENGTH = 16 << 10;

    /** Returns the caller to show to operators, which is the external user instead of a role account. */
    public Caller shownCaller(Call call) {
        Caller caller = authentication.of(call);
        String method = caller.isFromProvider() ? call.identity().method() : "";
        return method.startsWith(ExternalCall.ON_BEHALF_OF)
                ? Caller.fromProvider(method.substring(ExternalCall.ON_BEHALF_OF.length()), caller.authRevision())
                : caller;
    }

    /** Fails a call with a status that lets the client try again. */
    static void fail(Call call, Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        call.fail(StatusCode.UNAVAILABLE, "auth: " + cause.getMessage());
    }
}
