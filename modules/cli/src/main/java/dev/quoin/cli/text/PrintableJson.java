package dev.quoin.cli.text;

import java.util.HexFormat;

/** Makes JSON safe for a terminal. JSON itself allows most control characters in a string. */
public final class PrintableJson {
    private PrintableJson() {}

    /** Replaces the unprintable characters in one line of JSON with escapes, which a parser reads as the original. */
    public static String of(String json) {
        StringBuilder printable = new StringBuilder(json.length());
        json.codePoints().forEach(rune -> {
            if (GoQuote.isPrintable(rune)) {
                printable.appendCodePoint(rune);
            } else {
                for (char unit : Character.toChars(rune)) {
                    printable.append("\\u").append(HexFormat.of().toHexDigits(unit));
                }
            }
        });
        return printable.toString();
    }
}
