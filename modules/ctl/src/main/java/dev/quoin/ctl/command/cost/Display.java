package dev.quoin.ctl.command.cost;

import com.google.protobuf.ByteString;
import dev.quoin.api.internal.Json;
import dev.quoin.cli.command.ExitCode;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.text.GoQuote;
import dev.quoin.cli.text.PrintableJson;
import dev.quoin.cli.text.Raw;
import dev.quoin.ctl.run.Run;
import dev.quoin.ctl.text.Bytes;
import java.util.Locale;
import java.util.stream.Collectors;

/** Formats names and numbers as Unicode text. Clients choose names and keys, so none may reach a terminal unescaped. */
public final class Display {
    /** The name that members give to the rows that collect light rows. */
    public static final String OTHERS = "(others)";

    private Display() {}

    /** Returns true for {@code -w json}, and false for the formats that mean text. */
    public static boolean isJson(Run run) {
        String format = run.flags().text("write-out");
        return switch (format) {
            case "json" -> true;
            case "simple", "table" -> false;
            default -> throw ExitException.of(ExitCode.BAD_FEATURE, format + " not supported as output format");
        };
    }

    /** Escapes backslashes, quotes and unprintable characters as Go does. */
    public static String text(String name) {
        return text(ByteString.copyFromUtf8(name));
    }

    /** Escapes like {@link #text(String)}, and also the bytes that are not valid UTF-8. */
    public static String text(ByteString key) {
        String quoted = GoQuote.quote(Bytes.raw(key));
        return Raw.text(quoted.substring(1, quoted.length() - 1));
    }

    /** Escapes only the unprintable characters, so that a command in a member's text stays intact. */
    public static String sentence(String text) {
        return text.codePoints()
                .mapToObj(
                        each -> each >= ' ' && each <= '~' ? Character.toString(each) : text(Character.toString(each)))
                .collect(Collectors.joining());
    }

    /** Returns JSON without unprintable characters. */
    public static String json(Object value) {
        return PrintableJson.of(Json.of(value));
    }

    /** Formats a rate or a count. Only a value below 100 that is not whole gets a decimal place. */
    public static String number(double value) {
        return String.format(Locale.ROOT, value >= 100 || value == Math.rint(value) ? "%,.0f" : "%.1f", value);
    }

    public static String millis(double millis) {
        return millis >= 10_000 ? number(millis / 1000) + " s" : number(millis) + " ms";
    }
}
