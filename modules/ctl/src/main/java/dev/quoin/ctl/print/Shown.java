package dev.quoin.ctl.print;

import com.google.protobuf.ByteString;
import dev.quoin.cli.text.GoQuote;
import dev.quoin.cli.text.Raw;
import dev.quoin.ctl.text.Bytes;

/** Turns the keys and names that clients have chosen into byte strings without control characters. */
public final class Shown {
    private Shown() {}

    public static String quoted(ByteString bytes) {
        return GoQuote.quote(Bytes.raw(bytes));
    }

    public static String quoted(String name) {
        return GoQuote.quote(Raw.ofText(name));
    }

    /** Returns a key as it is, or quoted if it needs escapes. */
    public static String key(ByteString key) {
        String quoted = quoted(key);
        return quoted.length() == key.size() + 2 ? Bytes.raw(key) : quoted;
    }
}
