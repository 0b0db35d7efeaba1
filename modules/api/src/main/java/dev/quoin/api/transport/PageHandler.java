package dev.quoin.api.transport;

import java.util.function.Consumer;

/** Serves one page. */
@FunctionalInterface
public interface PageHandler {
    /**
     * Serves a request of any method.
     *
     * <p>Thread: the event loop that owns the connection. Blocks: never; slow work must run on another thread.
     *
     * @param answer receives the response, once, now or later, on any thread
     */
    void serve(PageRequest request, Consumer<Page> answer);

    /**
     * Serves a request whose response headers may precede the body, as in long polling. A transport that can send
     * headers early calls this method instead of {@link #serve}, under the same rules.
     *
     * @param head sends the status and headers of a page immediately, and ignores its body. It may be called once,
     *     before {@code answer}, on any thread.
     * @param answer receives the response. If {@code head} was called, the transport sends only the body, or aborts the
     *     response if the status differs.
     */
    default void serveInParts(PageRequest request, Consumer<Page> head, Consumer<Page> answer) {
        serve(request, answer);
    }

    /**
     * Returns the maximum request body size in bytes. A larger body is rejected before the handler sees the request. A
     * limit of 0 is special: the transport then discards any body instead of rejecting it, and serves the page
     * immediately.
     */
    default int maxBodyBytes() {
        return 0;
    }
}
