package dev.quoin.transport.http.wire;

import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.List;
import java.util.Map;

/**
 * The decoded target of a request.
 *
 * @param path the percent-decoded path, without the query
 * @param rawQuery the query as received, without the question mark; empty if there is none
 * @param query the parameters
 */
public record RequestTarget(String path, String rawQuery, Map<String, List<String>> query) {
    private static final int MAX_PARAMETERS = 128;
    private static final int DELETE = 0x7f;

    /**
     * Parses a target, which may also be an absolute URL.
     *
     * @throws IllegalArgumentException if it cannot be decoded, or has an unescaped control character
     */
    public static RequestTarget of(String text) {
        if (text.chars().anyMatch(c -> c < ' ' || c == DELETE)) {
            throw new IllegalArgumentException("a control character in the request target");
        }
        String target = text;
        if (!target.startsWith("/") && !target.equals("*")) {
            int authority = target.indexOf("://");
            int slash = authority < 0 ? -1 : target.indexOf('/', authority + 3);
            if (authority < 0) {
                throw new IllegalArgumentException("not a request target");
            }
            target = slash < 0 ? "/" : target.substring(slash);
        }
        QueryStringDecoder decoder =
                QueryStringDecoder.builder().maxParams(MAX_PARAMETERS).build(target);
        return new RequestTarget(decoder.path(), decoder.rawQuery(), decoder.parameters());
    }

    /** Returns the path without repeated slashes or dot segments. A trailing slash is preserved. */
    public String cleanPath() {
        StringBuilder clean = new StringBuilder();
        for (String step : path.split("/")) {
            switch (step) {
                case "", "." -> {}
                case ".." -> clean.setLength(Math.max(clean.lastIndexOf("/"), 0));
                default -> clean.append('/').append(step);
            }
        }
        boolean directory = path.endsWith("/") || path.endsWith("/.") || path.endsWith("/..");
        if (clean.isEmpty() || directory) {
            clean.append('/');
        }
        return clean.toString();
    }
}
