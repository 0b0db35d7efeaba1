package dev.quoin.cli.command;

import dev.quoin.cli.text.GoQuote;
import dev.quoin.cli.text.Raw;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Formats a command line so that it can be pasted into a POSIX shell. */
public final class ShellCommand {
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_@%+=:,./-]+");
    private static final String SECRET_NAME = "[a-z0-9-]*(?:secret|password|session-token|jwt-token)[a-z0-9-]*";
    private static final Pattern SECRET = Pattern.compile("--" + SECRET_NAME);

    /** A flag of another program, as the value of a flag: {@code --backup-flag=NAME=VALUE}, or only that value. */
    private static final Pattern NESTED_SECRET =
            Pattern.compile("(--[a-z-]+=)?(?:--)?(" + SECRET_NAME + ")=.*", Pattern.DOTALL);

    private ShellCommand() {}

    /**
     * Returns the command up to {@link #afterFlags}, so that flags can be appended. Replaces each secret with its
     * variable, because error messages end up in logs.
     */
    public static String of(Arguments arguments) {
        // The program's name may have two words: "quoin utl".
        StringJoiner command = new StringJoiner(" ").add(arguments.program());
        for (Iterator<String> words =
                        arguments.all().subList(0, endOfFlags(arguments)).iterator();
                words.hasNext(); ) {
            String word = words.next();
            String flag = word.split("=", 2)[0];
            Matcher nested = NESTED_SECRET.matcher(word);
            if (SECRET.matcher(flag).matches()) {
                if (flag.equals(word) && words.hasNext()) {
                    words.next();
                }
                command.add(withVariable(flag, flag.substring(2)));
            } else if (nested.matches()) {
                command.add(withVariable(word.substring(0, nested.end(2)), nested.group(2)));
            } else if (flag.equals("--user") && (!flag.equals(word) || words.hasNext())) {
                // Without its password, the command prompts for it.
                String user = flag.equals(word) ? words.next() : word.substring(flag.length() + 1);
                command.add(word(flag + "=" + user.split(":", 2)[0]));
            } else {
                command.add(word(word));
            }
        }
        return command.toString();
    }

    private static String withVariable(String flag, String name) {
        return flag + "=\"$QUOIN_" + name.replace('-', '_').toUpperCase(Locale.ROOT) + "\"";
    }

    /** Returns {@code --} and the arguments after it, with a leading space, or an empty string if there are none. */
    public static String afterFlags(Arguments arguments) {
        return arguments.all().stream()
                .skip(endOfFlags(arguments))
                .map(raw -> " " + word(raw))
                .collect(Collectors.joining());
    }

    private static int endOfFlags(Arguments arguments) {
        List<String> all = arguments.all();
        for (int at = 0; at < all.size(); at++) {
            String word = all.get(at);
            if (word.equals("--")) {
                return at;
            }
            Flag flag = word.startsWith("--") ? arguments.flags().find(word.substring(2)) : null;
            // The value of a flag may also be "--".
            at += flag == null || flag.isSwitch() ? 0 : 1;
        }
        return all.size();
    }

    /** Returns true if a byte string can be an argument. A shell would silently cut it at a zero byte. */
    public static boolean isExpressible(String raw) {
        return raw.indexOf(0) < 0;
    }

    /** Quotes a byte string as one word of printable text. */
    public static String word(String raw) {
        if (PLAIN.matcher(raw).matches()) {
            return raw;
        }
        String unescaped = raw.replaceAll("[\"\\\\]", " ");
        if (GoQuote.quote(unescaped).length() == raw.length() + 2) {
            return "'" + Raw.text(raw).replace("'", "'\\''") + "'";
        }
        // Octal escapes mean the same in every locale. A shell that lacks $'...' would end the word at an escaped
        // quote.
        return raw.chars()
                .mapToObj(each -> each >= ' ' && each <= '~' && each != '\'' && each != '\\'
                        ? Character.toString(each)
                        : "\\%03o".formatted(each))
                .collect(Collectors.joining("", "$'", "'"));
    }
}
