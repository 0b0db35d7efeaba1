package dev.quoin.cli.command;

import java.util.ArrayList;
import java.util.List;

/**
 * Parses flags and positional arguments with etcdctl's grammar. Flags may appear anywhere before {@code --}, and
 * {@code --flag value} is equivalent to {@code --flag=value}. A boolean flag takes a value only after an equals sign,
 * and shorthands can be combined.
 *
 * <p>No library provides both this grammar and etcdctl's error messages, and scripts rely on both.
 */
final class FlagParser {
    private final Command command;
    private final Flags flags;
    private final List<String> arguments = new ArrayList<>();
    private List<String> rest;

    FlagParser(Command command, Flags flags) {
        this.command = command;
        this.flags = flags;
        this.rest = List.of();
    }

    /** Sets the flags and returns the positional arguments. */
    List<String> parse(List<String> words) throws ParseException {
        rest = words;
        while (!rest.isEmpty()) {
            String word = next();
            if (word.length() < 2 || word.charAt(0) != '-') {
                arguments.add(word);
            } else if (word.equals("--")) {
                arguments.addAll(rest);
                break;
            } else if (word.startsWith("--")) {
                longFlag(word);
            } else {
                letters(word.substring(1));
            }
        }
        return arguments;
    }

    private ParseException error(String message) {
        return new ParseException(message, command);
    }

    private void set(Flag flag, String value) throws ParseException {
        try {
            flags.set(flag, value);
        } catch (IllegalArgumentException e) {
            throw error(String.valueOf(e.getMessage()));
        }
    }

    private String next() {
        String word = rest.getFirst();
        rest = rest.subList(1, rest.size());
        return word;
    }

    private void longFlag(String word) throws ParseException {
        String name = word.substring(2);
        if (name.startsWith("-") || name.startsWith("=")) {
            throw error("bad flag syntax: " + word);
        }
        int equals = name.indexOf('=');
        Flag flag = flags.find(equals < 0 ? name : name.substring(0, equals));
        if (flag == null) {
            throw error("unknown flag: --" + (equals < 0 ? name : name.substring(0, equals)));
        }
        if (equals >= 0) {
            set(flag, name.substring(equals + 1));
        } else if (flag.isSwitch()) {
            set(flag, flag.type() == Flag.Type.BOOL_OR_WORD && isNextTruth() ? next() : "true");
        } else if (!rest.isEmpty()) {
            set(flag, next());
        } else {
            throw error("flag needs an argument: " + word);
        }
    }

    private boolean isNextTruth() {
        return !rest.isEmpty() && List.of("true", "false").contains(rest.getFirst());
    }

    private void letters(String letters) throws ParseException {
        String left = letters;
        while (!left.isEmpty()) {
            String letter = left.substring(0, 1);
            Flag flag = flags.findLetter(letter);
            if (flag == null) {
                throw error("unknown shorthand flag: '" + letter + "' in -" + left);
            }
            if (left.length() > 2 && left.charAt(1) == '=') {
                set(flag, left.substring(2));
                left = "";
            } else if (flag.isSwitch()) {
                set(flag, "true");
                left = left.substring(1);
            } else if (left.length() > 1) {
                set(flag, left.substring(1));
                left = "";
            } else if (!rest.isEmpty()) {
                set(flag, next());
                left = "";
            } else {
                throw error("flag needs an argument: '" + letter + "' in -" + left);
            }
        }
    }
}
