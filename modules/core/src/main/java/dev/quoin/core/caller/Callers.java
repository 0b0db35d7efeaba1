package dev.quoin.core.caller;

import dev.quoin.api.transport.Call;
import dev.quoin.core.response.RequestException;

/** Identifies the user of a call. Must be thread-safe, and must not block. */
@FunctionalInterface
public interface Callers {
    /** Treats every call as anonymous. */
    Callers ALWAYS_ANONYMOUS = call -> Caller.ANONYMOUS;

    /**
     * Returns the user of a call.
     *
     * @throws RequestException if the user cannot be authenticated
     */
    Caller of(Call call);

    /**
     * Returns the name of a call's user for a log message. It is {@code unknown} if the credentials are not valid now,
     * because they may have been valid when the call began.
     */
    default String nameOf(Call call) {
        try {
            return of(call).toString();
        } catch (RequestException e) {
            return "unknown";
        }
    }

    /** Returns the name of a call's user, or an empty string if its credentials are missing or invalid. */
    default String userNameOf(Call call) {
        try {
            return of(call).username();
        } catch (RequestException e) {
            return "";
        }
    }
}
