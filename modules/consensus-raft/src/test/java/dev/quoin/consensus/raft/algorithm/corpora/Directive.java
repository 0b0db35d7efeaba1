package dev.quoin.consensus.raft.algorithm.corpora;

import java.util.List;

/** One case of a corpus file: a command with arguments, its input lines, and its expected output. */
record Directive(int line, String command, List<Argument> arguments, String input, String expected) {

    /** An argument: a word, or a key with one value or a list of them. */
    record Argument(String key, List<String> values) {
        boolean isWord() {
            return values.isEmpty();
        }

        String value() {
            return values.getFirst();
        }
    }

    /** Returns the first argument as a number. */
    int firstNumber() {
        return Integer.parseInt(arguments.getFirst().key());
    }

    /** Parses the arguments that are plain words, not key-value pairs, as numbers. */
    int[] numbers() {
        return arguments.stream()
                .filter(Argument::isWord)
                .mapToInt(argument -> Integer.parseInt(argument.key()))
                .toArray();
    }

    /** Returns the value of a required key. */
    String required(String key) {
        return arguments.stream()
                .filter(argument -> argument.key().equals(key))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("line " + line + ": no argument " + key))
                .value();
    }
}
