package dev.quoin.ctl.text;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** Converts keys and values to and from the byte strings of {@link dev.quoin.cli.text.Raw}. */
public final class Bytes {
    private Bytes() {}

    /** Converts bytes to a byte string. */
    public static String raw(ByteString bytes) {
        return bytes.toString(StandardCharsets.ISO_8859_1);
    }

    /** Converts a byte string to bytes. */
    public static ByteString of(String raw) {
        return ByteString.copyFrom(raw, StandardCharsets.ISO_8859_1);
    }

    /** Formats each byte as {@code \xNN}, as {@code --hex} prints keys and values. */
    public static String hex(ByteString bytes) {
        StringBuilder hex = new StringBuilder(bytes.size() * 4);
        for (byte each : bytes) {
            hex.append("\\x").append(HexFormat.of().toHexDigits(each));
        }
        return hex.toString();
    }
}
