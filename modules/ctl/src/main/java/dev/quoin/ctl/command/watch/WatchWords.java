package dev.quoin.ctl.command.watch;

import dev.quoin.cli.command.Arguments;
import dev.quoin.cli.command.ExitException;
import java.util.ArrayList;
import java.util.List;

/**
 * The parsed positional arguments of {@code watch}.
 *
 * @param watched a key, optionally followed by a range end
 * @param command the command to run for each event, or empty for none
 */
record WatchWords(List<String> watched, List<String> command) {
    static final String WRONG_NUMBER = "bad number of arguments";
    private static final String CONFLICT = WRONG_NUMBER + " (found conflicting environment key)";
    private static final String NO_COMMAND = WRONG_NUMBER + " (found separator --, but no commands)";

    /**
     * Parses a command line.
     *
     * @param key the value of {@code ETCDCTL_WATCH_KEY}, or empty
     * @param end the value of {@code ETCDCTL_WATCH_RANGE_END}, or empty
     */
    static WatchWords ofCommandLine(Arguments arguments, String key, String end) {
        List<String> all = arguments.all();
        List<String> after = all.subList(all.indexOf("watch") + 1, all.size());
        return of(after, arguments.words(), key, end);
    }

    /**
     * Splits the arguments into the watched range and the command to run.
     *
     * @param after all arguments after the command name
     * @param words the positional arguments among them
     */
    static WatchWords of(List<String> after, List<String> words, String key, String end) {
        int separator = after.indexOf("--");
        if (separator >= 0 && separator == after.size() - 1) {
            throw ExitException.badArguments(NO_COMMAND);
        }
        List<String> command = separator < 0 ? List.of() : after.subList(separator + 1, after.size());
        List<String> watched = new ArrayList<>(words.subList(0, words.size() - command.size()));
        if (key.isEmpty()) {
            if (watched.isEmpty()) {
                throw ExitException.badArguments(WRONG_NUMBER);
            }
            return new WatchWords(watched, command);
        }
        if (!watched.isEmpty()) {
            throw ExitException.badArguments(CONFLICT);
        }
        watched.add(key);
        if (!end.isEmpty()) {
            watched.add(end);
        }
        return new WatchWords(watched, command);
    }
}
