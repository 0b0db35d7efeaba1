package dev.quoin.consensus.raft.algorithm.corpora;

import dev.quoin.consensus.raft.algorithm.trace.Tracer;
import java.util.List;
import java.util.Locale;

/**
 * Collects the output of a case. Log lines are not part of the output. They are formatted only to check their format
 * strings.
 */
final class Output implements Tracer {
    private static final List<String> LEVELS = List.of("DEBUG", "INFO", "WARN", "ERROR", "FATAL", "NONE");

    private StringBuilder text = new StringBuilder();
    private int level;

    @Override
    public boolean enabled(Level severity) {
        return true;
    }

    @Override
    public void trace(Level severity, String line) {}

    /** Returns true if the corpus's current log level includes INFO lines. */
    boolean includesInfo() {
        return level <= LEVELS.indexOf("INFO");
    }

    /** Sets the corpus's log level. {@code NONE} also silences the output of commands. */
    void level(String name) {
        level = LEVELS.indexOf(name.toUpperCase(Locale.ROOT));
        if (level < 0) {
            throw new IllegalArgumentException("unknown log level " + name + "; expected one of " + LEVELS);
        }
    }

    String level() {
        return LEVELS.get(level);
    }

    boolean quiet() {
        return level == LEVELS.size() - 1;
    }

    void print(String part) {
        if (!quiet()) {
            text.append(part);
        }
    }

    void printLine(String line) {
        print(line + "\n");
    }

    /** Runs an action and indents its output by two columns. */
    void indented(Runnable action) {
        StringBuilder outer = text;
        text = new StringBuilder();
        action.run();
        text.toString().lines().forEach(line -> outer.append("  ").append(line).append('\n'));
        text = outer;
    }

    String take() {
        String taken = text.toString();
        text = new StringBuilder();
        return taken;
    }
}
