package dev.quoin.node.check;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;

/** Formats the values in the results of checks. */
final class CheckText {
    private static final int MAX_LENGTH = 300;
    private static final List<String> UNITS = List.of("B", "KiB", "MiB", "GiB", "TiB");

    private CheckText() {}

    static String duration(Duration time) {
        long seconds = time.plusMillis(500).toSeconds();
        if (seconds < 120) {
            return seconds + " s";
        }
        if (seconds < 2 * 3600) {
            return Math.round(seconds / 60.0) + " minutes";
        }
        return seconds < 2 * 86_400
                ? Math.round(seconds / 3600.0) + " hours"
                : Math.round(seconds / 86_400.0) + " days";
    }

    static String time(long millis) {
        return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS).toString();
    }

    static String bytes(long bytes) {
        double size = (double) bytes;
        int unit = 0;
        for (; size >= 1024 && unit < UNITS.size() - 1; unit++) {
            size /= 1024;
        }
        return String.format(Locale.ROOT, size < 10 && unit > 0 ? "%.1f %s" : "%.0f %s", size, UNITS.get(unit));
    }

    static String count(long number, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", number, noun, number == 1 ? "" : "s");
    }

    static long percent(long part, long whole) {
        return Math.round(100.0 * part / whole);
    }

    /** Returns a key in quotes, with escapes unless it is UTF-8. */
    static String key(byte[] key) {
        ByteString start = ByteString.copyFrom(key, 0, Math.min(key.length, MAX_LENGTH));
        String text = start.isValidUtf8() ? start.toStringUtf8() : TextFormat.escapeBytes(start);
        return '"' + text + (key.length > MAX_LENGTH ? "..." : "") + '"';
    }

    /** Bounds a text whose length a user or a remote system has chosen. */
    static String cut(String text) {
        return text.length() <= MAX_LENGTH ? text : text.substring(0, MAX_LENGTH) + "...";
    }

    static String client(String user, String host) {
        return user.isEmpty() ? "the client at " + host : "user " + cut(user) + " at " + host;
    }
}
