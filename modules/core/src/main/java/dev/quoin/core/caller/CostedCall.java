package dev.quoin.core.caller;

import dev.quoin.api.transport.Call;
import org.jspecify.annotations.Nullable;

/**
 * A call that is charged to its client in the cost table, or a wrapper of such a call. Handlers use it to report what
 * the messages do not show. Only the thread that currently serves the call may report.
 */
public interface CostedCall {
    /** Adds keys that a read has visited. */
    void addExaminedKeys(long keys);

    /** Leaves the call to the cost table of the member to which it was relayed. */
    void markRelayed();

    /** Records that a client limit has delayed or refused the call, or a request of the stream. */
    void markLimited();

    /** Returns the name of the user who is charged, or null if the call is not metered. Thread-safe. */
    @Nullable
    String chargedUser();

    /** Records that a client limit has delayed or refused a call, if the call is metered. */
    static void limited(Call call) {
        if (call instanceof CostedCall costed) {
            costed.markLimited();
        }
    }

    /** Adds keys that a read has visited, if the call is metered. */
    static void examined(Call call, long keys) {
        if (call instanceof CostedCall costed) {
            costed.addExaminedKeys(keys);
        }
    }
}
