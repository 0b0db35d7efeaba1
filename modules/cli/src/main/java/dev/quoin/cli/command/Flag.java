package dev.quoin.cli.command;

import dev.quoin.cli.text.GoDuration;
import dev.quoin.cli.text.GoNumber;
import dev.quoin.cli.text.GoNumber.SyntaxException;
import dev.quoin.cli.text.GoQuote;

/**
 * The definition of a flag.
 *
 * @param name the long name
 * @param shorthand the one-letter name, or an empty string
 * @param type the value type
 * @param initial the default value
 * @param usage the one-line help text
 */
public record Flag(String name, String shorthand, Type type, String initial, String usage) {

    /**
     * The type of a flag's value. It determines the type name that the help shows, and whether the value may be
     * omitted.
     */
    public enum Type {
        STRING("string"),
        BOOL(""),
        BOOL_OR_WORD(""),
        INT("int"),
        UINT("uint"),
        DURATION("duration"),
        STRINGS("strings"),
        REPEATED("string...");

        final String shown;

        Type(String shown) {
            this.shown = shown;
        }
    }

    /** Creates a string flag. */
    public static Flag string(String name, String initial, String usage) {
        return new Flag(name, "", Type.STRING, initial, usage);
    }

    /** Creates a string list flag. Values can be comma-separated or given by repeating the flag. */
    public static Flag strings(String name, String initial, String usage) {
        return new Flag(name, "", Type.STRINGS, initial, usage);
    }

    /** Creates a repeatable string flag. Values are not split at commas. */
    public static Flag repeated(String name, String usage) {
        return new Flag(name, "", Type.REPEATED, "", usage);
    }

    /** Creates a boolean flag that defaults to false. */
    public static Flag bool(String name, String usage) {
        return new Flag(name, "", Type.BOOL, "false", usage);
    }

    /**
     * Creates a boolean flag that defaults to false. Its value may also be given as a separate argument, as in
     * {@code --flag true}.
     */
    public static Flag toggle(String name, String usage) {
        return new Flag(name, "", Type.BOOL_OR_WORD, "false", usage);
    }

    /** Creates a boolean flag that defaults to true. */
    public static Flag on(String name, String usage) {
        return new Flag(name, "", Type.BOOL, "true", usage);
    }

    /** Creates a signed integer flag. */
    public static Flag number(String name, long initial, String usage) {
        return new Flag(name, "", Type.INT, Long.toString(initial), usage);
    }

    /** Creates a duration flag. */
    public static Flag duration(String name, String initial, String usage) {
        return new Flag(name, "", Type.DURATION, initial, usage);
    }

    /** Returns a copy of this flag with the given shorthand. */
    public Flag letter(String letter) {
        return new Flag(name, letter, type, initial, usage);
    }

    /** Returns true if this is a boolean flag, which needs no value. */
    public boolean isSwitch() {
        return type == Type.BOOL || type == Type.BOOL_OR_WORD;
    }

    /** Returns the shorthand and the long name, formatted for error messages. */
    String label() {
        return shorthand.isEmpty() ? "--" + name : "-" + shorthand + ", --" + name;
    }

    /**
     * Validates a value for this flag.
     *
     * @throws IllegalArgumentException if the value is invalid
     */
    void check(String value) {
        try {
            switch (type) {
                case BOOL, BOOL_OR_WORD -> GoNumber.parseBool(value);
                case INT -> GoNumber.parseInt(value, 0);
                case UINT -> GoNumber.parseUint(value, 0);
                case DURATION -> GoDuration.parse(value);
                case STRING, STRINGS, REPEATED -> {}
            }
        } catch (SyntaxException | IllegalArgumentException e) {
            throw new IllegalArgumentException("invalid argument " + GoQuote.quote(value) + " for "
                    + GoQuote.quote(label()) + " flag: " + e.getMessage());
        }
    }

    /**
     * Returns the suffix that shows the default value in the help text, or an empty string if the default is not shown.
     */
    String shownDefault() {
        return switch (type) {
            case STRING, REPEATED -> initial.isEmpty() ? "" : " (default " + GoQuote.quote(initial) + ")";
            case STRINGS -> initial.isEmpty() ? "" : " (default [" + initial + "])";
            case BOOL, BOOL_OR_WORD -> initial.equals("false") ? "" : " (default true)";
            case INT, UINT -> initial.equals("0") ? "" : " (default " + initial + ")";
            case DURATION -> " (default " + initial + ")";
        };
    }
}
