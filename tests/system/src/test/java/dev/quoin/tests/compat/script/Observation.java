package dev.quoin.tests.compat.script;

import java.util.List;

/**
 * The result of a step, in comparable form.
 *
 * @param title the step's title
 * @param lines the normalized output, errors and exit code
 */
public record Observation(String title, List<String> lines) {

    /** The line prefix for a step that did not complete. */
    static final String FAILED = "failed: ";

    /** Returns true if the step completed. */
    public boolean complete() {
        return lines.stream().noneMatch(line -> line.startsWith(FAILED));
    }

    String indented() {
        return "      " + String.join("\n      ", lines);
    }
}
