package dev.quoin.api.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The bounds of a number, a size or a duration. Both bounds are inclusive, and are written as a user would write the
 * value.
 *
 * @param least the smallest value, or {@code null} if there is no lower bound
 * @param most the greatest value, or {@code null} if there is no upper bound
 */
public record ConfigRange(@Nullable String least, @Nullable String most) {
    private static final ConfigRange ANY = new ConfigRange(null, null);

    /** Returns the unbounded range. */
    public static ConfigRange any() {
        return ANY;
    }

    /** Returns a range with only a minimum. */
    public static ConfigRange atLeast(String least) {
        return new ConfigRange(least, null);
    }

    /** Returns a range with only a maximum. */
    public static ConfigRange atMost(String most) {
        return new ConfigRange(null, most);
    }

    /** Returns a range with a minimum and a maximum. */
    public static ConfigRange between(String least, String most) {
        return new ConfigRange(least, most);
    }

    boolean isBounded() {
        return least != null || most != null;
    }

    /** Returns the range for {@code --help}, such as {@code 1MiB to 4TiB}; empty when it has no bounds. */
    public String text() {
        if (least == null) {
            return most == null ? "" : "at most " + most;
        }
        return most == null ? "at least " + least : least + " to " + most;
    }

    /** Checks that a parsed value is within the bounds. */
    void check(ConfigType type, String flag, String text, Object value) {
        if (least != null && compare(value, type.parse(flag, least, List.of())) < 0) {
            throw invalid(flag, text, "must be at least " + least);
        }
        if (most != null && compare(value, type.parse(flag, most, List.of())) > 0) {
            throw invalid(flag, text, "must be at most " + most);
        }
    }

    /** Clamps a size to the bounds. */
    long clamp(ConfigType type, long size) {
        long atLeast = least == null ? size : Math.max(size, (Long) type.parse("", least, List.of()));
        return most == null ? atLeast : Math.min(atLeast, (Long) type.parse("", most, List.of()));
    }

    private static ConfigException invalid(String flag, String text, String why) {
        return new ConfigException("invalid value \"" + text + "\" for --" + flag + ": " + why);
    }

    /** Compares two values that were parsed by the same type. */
    @SuppressWarnings({"unchecked", "rawtypes"})
    private static int compare(Object a, Object b) {
        return ((Comparable) a).compareTo(b);
    }
}
