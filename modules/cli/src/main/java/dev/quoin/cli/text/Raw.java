package dev.quoin.cli.text;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * Converts to and from byte strings. A byte string is a {@code String} in which each character represents one byte.
 *
 * <p>Arguments, keys and values need not be valid UTF-8, and etcdctl passes them through unchanged. Command lines and
 * the messages that quote them are therefore byte strings, and the output streams write each character as one byte.
 */
public final class Raw {
    private Raw() {}

    /** Encodes Unicode text as a UTF-8 byte string. */
    public static String ofText(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    /** Decodes a UTF-8 byte string to Unicode text. */
    public static String text(String raw) {
        return new String(raw.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }

    /** Formats an ID as 16 hexadecimal digits. */
    public static String hex16(long id) {
        return HexFormat.of().toHexDigits(id);
    }
}
