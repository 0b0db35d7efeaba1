package dev.quoin.core.response;

import dev.quoin.api.transport.CallListener;
import org.jspecify.annotations.Nullable;

/** The listener of a stream whose client needs last responses before it can resume on another stream. */
public interface Resumable {
    /**
     * Sends those responses, releases the stream, and runs a task that closes the call. Called on the event loop.
     *
     * @param closing runs on the event loop, unless the stream ends in another way first
     * @return false if the stream needs no such responses; the caller must then close the call and cancel the listener
     */
    boolean end(Runnable closing);

    /** Calls {@link #end(Runnable)} on a listener that supports it, and otherwise returns false. */
    static boolean end(@Nullable CallListener listener, Runnable closing) {
        return listener instanceof Resumable resumable && resumable.end(closing);
    }
}
