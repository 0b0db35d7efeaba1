package dev.quoin.consensus.raft.algorithm.mutation;

import java.util.ArrayList;
import java.util.List;

/**
 * A mutation that replaces fragments of the algorithm's source text. Each mutation breaks one of 15 rules that are easy
 * to get wrong.
 */
final class Mutant {
    final int rule;
    final String description;
    final String test;
    final List<Edit> edits = new ArrayList<>();

    private Mutant(int rule, String description, String test) {
        this.rule = rule;
        this.description = description;
        this.test = test;
    }

    /** Replaces a fragment that occurs exactly once in a file. */
    record Edit(String file, String fragment, String replacement) {
        String apply(String source) {
            int at = source.indexOf(fragment);
            if (at < 0 || source.indexOf(fragment, at + 1) >= 0) {
                throw new AssertionError(file + " must contain exactly once: " + fragment);
            }
            return source.replace(fragment, replacement);
        }
    }

    /**
     * Creates a mutant with one edit.
     *
     * @param test the test that must detect it, as {@code Class.method}
     */
    static Mutant of(int rule, String description, String test, String file, String fragment, String replacement) {
        return new Mutant(rule, description, test).and(file, fragment, replacement);
    }

    Mutant and(String file, String fragment, String replacement) {
        edits.add(new Edit(file, fragment, replacement));
        return this;
    }

    @Override
    public String toString() {
        return "point " + rule + ": " + description;
    }
}
