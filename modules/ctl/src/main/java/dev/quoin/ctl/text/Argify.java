package dev.quoin.ctl.text;

import dev.quoin.cli.text.GoQuote;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Splits an input line into words. Single and double quotes preserve spaces, and double quotes allow escapes. */
public final class Argify {
    private static final Pattern WORD = Pattern.compile("\"(?:[^\"\\\\]|\\\\.)*\"|'[^']*'|[^'\"\\s]\\S*[^'\"\\s]?");

    private Argify() {}

    /** Returns the words, or null if a quoted word is malformed. */
    public static @Nullable List<String> words(String line) {
        List<String> words = new ArrayList<>();
        Matcher word = WORD.matcher(line);
        while (word.find()) {
            String found = word.group();
            if (found.startsWith("'")) {
                words.add(found.substring(1, found.length() - 1));
            } else if (found.startsWith("\"")) {
                GoQuote.Unquoted unquoted = GoQuote.unquote(found);
                if (unquoted == null) {
                    return null;
                }
                words.add(unquoted.value());
            } else {
                words.add(found);
            }
        }
        return words;
    }
}
