package dev.quoin.api.internal;

import java.util.HexFormat;

/** Escapes text for JSON strings. */
public final class JsonStrings {
    private static final String HTML = "<>&\u2028\u2029";

    private JsonStrings() {}

    /** Returns text escaped as Go's {@code encoding/json} escapes it, without quotes. */
    public static String escapeLikeGo(String text) {
        StringBuilder out = new StringBuilder();
        escape(out, text, true);
        return out.toString();
    }

    /**
     * Appends escaped text, without quotes.
     *
     * @param html true to escape also the characters that are special in HTML and JavaScript, as Go does
     */
    public static void escape(StringBuilder out, String text, boolean html) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            switch (c) {
                case '"', '\\' -> out.append('\\').append(c);
                case '\n' -> out.append("\\n");
                case '\r' -> out.append("\\r");
                case '\t' -> out.append("\\t");
                case '\b' -> out.append("\\b");
                case '\f' -> out.append("\\f");
                default -> {
                    if (c < ' ' || (html && HTML.indexOf(c) >= 0)) {
                        out.append("\\u").append(HexFormat.of().toHexDigits(c));
                    } else {
                        out.append(c);
                    }
                }
            }
        }
    }
}
