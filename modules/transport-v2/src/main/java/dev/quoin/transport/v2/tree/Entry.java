package dev.quoin.transport.v2.tree;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * The stored value of a key: a header line, followed by the node's value.
 *
 * <p>{@code docs/internals/v2-encoding.md} describes the header. Older members require exactly six fields, so further
 * numbers are a suffix of a field that they ignore.
 *
 * @param created the creation revision, or 0 if this write created the node
 * @param modified the revision of the last change by a client, or 0 if that is this write
 * @param expires the end of the node's own TTL in epoch milliseconds, or 0 if it has none
 * @param ownsLease true if the node's lease was granted for its own TTL, and not for that of an ancestor
 * @param quiet true if watchers are not notified of the write, for example for an implicitly created directory or a TTL
 *     refresh
 */
record Entry(
        boolean dir,
        String action,
        long created,
        long modified,
        long expires,
        boolean ownsLease,
        boolean quiet,
        String value) {
    private static final String MARK = "v2";
    private static final int WORDS = 6;

    ByteString encode() {
        // Older members renew a node with its directory only if the expiry field is 0.
        long deferred = ownsLease ? 0 : expires;
        String suffix = deferred == 0 && modified == 0 ? "" : ";" + deferred + ";" + modified;
        return ByteString.copyFromUtf8(String.join(
                        " ",
                        MARK,
                        dir ? "d" : "f",
                        quiet ? action + suffix : action,
                        Long.toString(created),
                        Long.toString(ownsLease ? expires : 0),
                        quiet ? "quiet" : "loud" + suffix)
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
        boolean quiet = words[5].equals("quiet");
        String[] parts = words[quiet ? 2 : 5].split(";", -1);
        boolean suffixed = parts.length >= 3;
        try {
            long expires = Long.parseLong(words[4]);
            return new Entry(
                    words[1].equals("d"),
                    quiet ? parts[0] : words[2],
                    Long.parseLong(words[3]),
                    suffixed ? Long.parseLong(parts[2]) : 0,
                    expires == 0 && suffixed ? Long.parseLong(parts[1]) : expires,
                    expires != 0,
                    quiet,
                    text.substring(end + 1));
        } catch (NumberFormatException e) {
            return null;
        }
    }
}
