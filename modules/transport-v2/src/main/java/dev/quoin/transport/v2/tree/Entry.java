package dev.quoin.transport.v2.tree;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * The stored value of a key: a header line, followed by the node's value.
 *
 * <p>The header has these fields:
 *
 * <ol>
 *   <li>The marker {@code v2}.
 *   <li>The kind: {@code f} for a file, or {@code d} for a directory.
 *   <li>The action that wrote the value.
 *   <li>The creation revision, or 0 if this write created the node.
 *   <li>The expiry time in epoch milliseconds, or 0 if the node never expires.
 *   <li>The word {@code quiet} or {@code loud}.
 * </ol>
 *
 * @param quiet true if watchers are not notified of the write, for example for an implicitly created directory or a TTL
 *     refresh
 */
record Entry(boolean dir, String action, long created, long expires, boolean quiet, String value) {
    private static final String MARK = "v2";
    private static final int WORDS = 6;

    ByteString encode() {
        return ByteString.copyFromUtf8(String.join(
                        " ",
                        MARK,
                        dir ? "d" : "f",
                        action,
                        Long.toString(created),
                        Long.toString(expires),
                        quiet ? "quiet" : "loud")
                + "\n" + value);
    }

    /** Decodes a value. Returns null if it was not written through the v2 API. */
    static @Nullable Entry decode(ByteString bytes) {
        String text = bytes.toString(StandardCharsets.UTF_8);
        int end = text.indexOf('\n');
        String[] words = end < 0 ? new String[0] : text.substring(0, end).split(" ");
        if (words.length != WORDS || !words[0].equals(MARK)) {
            return null;
        }
        try {
            return new Entry(
                    words[1].equals("d"),
                    words[2],
                    Long.parseLong(words[3]),
                    Long.parseLong(words[4]),
                    words[5].equals("quiet"),
                    text.substring(end + 1));
        } catch (NumberFormatException e) {
            return null;
        }
    }
}
