package dev.quoin.transport.v2.answer;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A file or directory as clients see it.
 *
 * @param key the path; empty for the root
 * @param value the value, or null for a directory or a deleted node
 * @param expires the expiry time in epoch milliseconds, or 0 if the node never expires
 * @param nodes the children, added while the response is built
 */
public record ShownNode(
        String key,
        @Nullable String value,
        boolean dir,
        long expires,
        List<ShownNode> nodes,
        long modified,
        long created) {
    /** Returns a node without children. */
    public static ShownNode of(
            String key, @Nullable String value, boolean dir, long expires, long modified, long created) {
        return new ShownNode(key, value, dir, expires, new ArrayList<>(), modified, created);
    }
}
