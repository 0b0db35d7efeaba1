package dev.quoin.cli.text;

import java.util.Locale;

/** Formats sizes in SI units, as {@code endpoint status} prints them: {@code 20 kB}, {@code 2.1 GB}. */
public final class HumanBytes {
    private static final String[] UNITS = {"B", "kB", "MB", "GB", "TB", "PB", "EB"};

    private HumanBytes() {}

    /**
     * Formats a size with its unit. A number below 10 has one decimal place, as in {@code 2.1 GB}, unless the unit is
     * bytes.
     */
    public static String format(long bytes) {
        double size = bytes < 0 ? bytes + 0x1p64 : bytes;
        if (size < 10) {
            return bytes + " B";
        }
        int power = (int) Math.floor(Math.log(size) / Math.log(1000));
        double value = Math.floor(size / Math.pow(1000, power) * 10 + 0.5) / 10;
        // Go rounds half to even (20.5 becomes 20), but String.format rounds half up.
        return value < 10
                ? String.format(Locale.ROOT, "%.1f %s", value, UNITS[power])
                : (long) Math.rint(value) + " " + UNITS[power];
    }
}
