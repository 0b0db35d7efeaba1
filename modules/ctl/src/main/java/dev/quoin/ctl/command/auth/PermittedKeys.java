package dev.quoin.ctl.command.auth;

import com.google.protobuf.ByteString;
import dev.quoin.cli.command.Arguments;
import dev.quoin.cli.command.ExitException;
import dev.quoin.ctl.command.kv.KeyRange;
import dev.quoin.ctl.command.kv.Keys;
import dev.quoin.ctl.text.Bytes;

/** Parses the key range of a permission. */
final class PermittedKeys {
    private PermittedKeys() {}

    /**
     * Returns the key range that the arguments and flags specify.
     *
     * @param first the index of the key argument
     */
    static KeyRange of(Arguments arguments, int first) {
        boolean prefix = arguments.flags().on("prefix");
        boolean fromKey = arguments.flags().on("from-key");
        ByteString key = Bytes.of(arguments.word(first));
        boolean hasEnd = arguments.count() > first + 1;
        if (prefix && fromKey && (key.isEmpty() || !hasEnd)) {
            throw ExitException.badArguments("--from-key and --prefix flags are mutually exclusive");
        }
        if (key.isEmpty()) {
            return new KeyRange(Keys.ZERO, prefix || fromKey ? Keys.ZERO : ByteString.EMPTY);
        }
        if (!hasEnd) {
            return new KeyRange(key, prefix ? Keys.prefixEnd(key) : fromKey ? Keys.ZERO : ByteString.EMPTY);
        }
        if (prefix || fromKey) {
            throw ExitException.badArguments(
                    "unexpected endkey argument with --" + (prefix ? "prefix" : "from-key") + " flag");
        }
        return new KeyRange(key, Bytes.of(arguments.word(first + 1)));
    }
}
