package dev.quoin.ctl.command.kv;

import com.google.protobuf.ByteString;
import dev.quoin.cli.command.Arguments;
import dev.quoin.cli.command.ExitException;
import dev.quoin.ctl.text.Bytes;

/**
 * The key range of a request.
 *
 * @param key the first key
 * @param end the exclusive end of the range, or empty for a single key
 */
public record KeyRange(ByteString key, ByteString end) {

    /** Parses {@code <key> [range_end]} together with {@code --prefix} and {@code --from-key}. */
    static KeyRange of(Arguments arguments) {
        boolean prefix = arguments.flags().on("prefix");
        boolean fromKey = arguments.flags().on("from-key");
        ByteString key = Bytes.of(arguments.word(0));
        if (arguments.count() > 1) {
            if (prefix || fromKey) {
                throw ExitException.badArguments(
                        "too many arguments, only accept one argument when `--prefix` or `--from-key` is set");
            }
            return new KeyRange(key, Bytes.of(arguments.word(1)));
        }
        if ((prefix || fromKey) && key.isEmpty()) {
            return new KeyRange(Keys.ZERO, Keys.ZERO);
        }
        ByteString end = prefix ? Keys.prefixEnd(key) : fromKey ? Keys.ZERO : ByteString.EMPTY;
        return new KeyRange(key, end);
    }

    /** Returns the range of all keys with the given prefix. */
    public static KeyRange prefix(String raw) {
        ByteString prefix = Bytes.of(raw);
        return prefix.isEmpty() ? new KeyRange(Keys.ZERO, Keys.ZERO) : new KeyRange(prefix, Keys.prefixEnd(prefix));
    }

    static void exclude(Arguments arguments, String one, String other) {
        if (arguments.flags().on(one) && arguments.flags().on(other)) {
            throw ExitException.badArguments(
                    "`--" + one + "` and `--" + other + "` cannot be set at the same time, choose one");
        }
    }
}
