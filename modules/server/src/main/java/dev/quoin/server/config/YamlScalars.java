package dev.quoin.server.config;

import dev.quoin.api.config.ConfigType;
import java.math.BigDecimal;

/** Converts YAML's spellings of booleans and numbers to flag values. */
public final class YamlScalars {
    /**
     * The maximum exponent in a number. No key needs an exponent this large. Without a limit, expanding
     * {@code 1e999999999} would exhaust the heap.
     */
    private static final int MAX_EXPONENT = 20;

    private YamlScalars() {}

    /** Converts a value to the flag's type. An invalid value is returned unchanged, for the flag to reject. */
    static String flag(ConfigType type, String value) {
        return switch (type) {
            case FLAG -> normalizeBoolean(value);
            case INTEGER, BYTES -> whole(value);
            // As in etcd's files, a number without a unit is in nanoseconds.
            case DURATION -> nanos(value);
            default -> value;
        };
    }

    /** Converts any of YAML's spellings of a boolean to {@code true} or {@code false}. */
    public static String normalizeBoolean(String value) {
        return switch (value) {
            case "true", "True", "TRUE", "yes", "Yes", "YES", "y", "Y", "on", "On", "ON" -> "true";
            case "false", "False", "FALSE", "no", "No", "NO", "n", "N", "off", "Off", "OFF" -> "false";
            default -> value;
        };
    }

    private static String nanos(String value) {
        String whole = whole(value);
        return isWhole(whole) ? whole + "ns" : value;
    }

    private static boolean isWhole(String value) {
        String digits = value.startsWith("-") ? value.substring(1) : value;
        return !digits.isEmpty() && digits.chars().allMatch(c -> c >= '0' && c <= '9');
    }

    private static boolean isNumber(String value) {
        return !value.isEmpty() && value.chars().allMatch(c -> "+-.0123456789eE_".indexOf(c) >= 0);
    }

    /** Converts an integer written with a decimal point or an exponent to plain digits. */
    private static String whole(String value) {
        if (isWhole(value) || !isNumber(value)) {
            return value;
        }
        try {
            BigDecimal number = new BigDecimal(value.replace("_", ""));
            return Math.abs((long) number.scale()) > MAX_EXPONENT
                    ? value
                    : number.toBigIntegerExact().toString();
        } catch (ArithmeticException | NumberFormatException e) {
            return value;
        }
    }
}
