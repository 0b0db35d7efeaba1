package dev.quoin.console.web;

import dev.quoin.api.transport.Page;
import dev.quoin.api.transport.PageHandler;
import dev.quoin.api.transport.PageRequest;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Protects against cross-site requests by requiring the custom header {@link #HEADER}. Another site can make a browser
 * send requests with the user's certificate. However, that site cannot add the header, because the CORS preflight
 * response does not allow the header.
 *
 * @param handler receives the admitted requests
 */
public record Guard(PageHandler handler) implements PageHandler {
    /** The header that every request for data must have, in lower case. */
    public static final String HEADER = "x-quoin-console";

    /**
     * The header that marks a request proxied by another member's console. Such a request carries that member's
     * certificate, not the user's.
     */
    public static final String FORWARDED = "x-quoin-forwarded";

    /** The headers of data responses. */
    public static final Map<String, String> DATA = Map.of(
            "Cache-Control", "no-store",
            "Cross-Origin-Resource-Policy", "same-origin",
            "X-Content-Type-Options", "nosniff");

    @Override
    public int maxBodyBytes() {
        return handler.maxBodyBytes();
    }

    @Override
    public void serve(PageRequest request, Consumer<Page> response) {
        // Only browsers send Sec-Fetch-Site, and only on connections that they consider secure.
        String site = request.headers().apply("sec-fetch-site");
        boolean foreign = site != null && !site.equals("same-origin");
        if (foreign || request.headers().apply(HEADER) == null) {
            response.accept(Page.error(403, "only the console may use this endpoint: open /console/"));
        } else {
            handler.serve(request, response);
        }
    }
}
