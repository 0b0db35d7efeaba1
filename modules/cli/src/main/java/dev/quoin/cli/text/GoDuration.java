package dev.quoin.cli.text;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigType;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and formats durations in Go's notation, such as {@code 1m30.5s}. */
public final class GoDuration {
    private static final Pattern PART = Pattern.compile("([0-9]*(?:\\.[0-9]*)?)([^0-9.]*)");
    private static final String MICRO = "\u00c2\u00b5s";
    private static final String MU = "\u00ce\u00bcs";
    private static final Set<String> UNITS = Set.of("ns", "us", MICRO, MU, "ms", "s", "m", "h");

    private GoDuration() {}

    /**
     * Parses a duration.
     *
     * @throws IllegalArgumentException with Go's error message, if the text is not a valid duration
     */
    public static Duration parse(String text) {
        checkTerms(text);
        try {
            return (Duration)
                    ConfigType.DURATION.parse("", text.replace(MICRO, "us").replace(MU, "us"), List.of());
        } catch (ConfigException e) {
            throw invalid(text);
        }
    }

    /** Reports the first malformed term with Go's message, which the parser of a member's flags does not provide. */
    private static void checkTerms(String text) {
        String terms = text.startsWith("-") || text.startsWith("+") ? text.substring(1) : text;
        Matcher part = PART.matcher(terms);
        while (!terms.equals("0") && part.find() && part.start() < terms.length()) {
            String unit = part.group(2);
            if (!part.group(1).matches(".*[0-9].*")) {
                throw invalid(text);
            } else if (unit.isEmpty()) {
                throw new IllegalArgumentException("time: missing unit in duration " + GoQuote.quote(text));
            } else if (!UNITS.contains(unit)) {
                throw new IllegalArgumentException(
                        "time: unknown unit " + GoQuote.quote(unit) + " in duration " + GoQuote.quote(text));
            }
        }
    }

    private static IllegalArgumentException invalid(String text) {
        return new IllegalArgumentException("time: invalid duration " + GoQuote.quote(text));
    }

    /** Formats a duration in Go's notation, as a byte string. */
    public static String format(Duration duration) {
        long nanos = duration.toNanos();
        if (nanos == 0) {
            return "0s";
        }
        String sign = nanos < 0 ? "-" : "";
        long size = Math.abs(nanos);
        if (size < 1_000) {
            return sign + size + "ns";
        } else if (size < 1_000_000) {
            return sign + fraction(size, 3) + MICRO;
        } else if (size < 1_000_000_000) {
            return sign + fraction(size, 6) + "ms";
        }
        long minutes = size / 60_000_000_000L;
        String seconds = fraction(size % 60_000_000_000L, 9) + "s";
        if (minutes == 0) {
            return sign + seconds;
        }
        return sign + (minutes < 60 ? "" : minutes / 60 + "h") + minutes % 60 + "m" + seconds;
    }

    private static String fraction(long nanos, int digits) {
        return BigDecimal.valueOf(nanos, digits).stripTrailingZeros().toPlainString();
    }
}
