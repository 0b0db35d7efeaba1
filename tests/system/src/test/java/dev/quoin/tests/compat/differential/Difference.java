package dev.quoin.tests.compat.differential;

import java.util.List;

/**
 * A difference between the two servers.
 *
 * @param steps the executed steps; the last one revealed the difference
 */
record Difference(List<Step> steps, String expected, String actual) {

    /**
     * Returns the kind and method of the last step. These identify the difference, so that it can be recognized in
     * another run.
     */
    String about() {
        Step last = steps.getLast();
        return last.kind() + " " + last.method();
    }

    String report() {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < steps.size(); i++) {
            text.append("  %3d  %s%n".formatted(i + 1, steps.get(i)));
        }
        return text + answers();
    }

    /** Returns the last step and both responses. */
    String last() {
        return "  " + steps.getLast() + "\n" + answers();
    }

    private String answers() {
        return "  etcd:       " + expected + "\n  under test: " + actual + "\n";
    }
}
