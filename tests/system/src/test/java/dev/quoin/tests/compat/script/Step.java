package dev.quoin.tests.compat.script;

import java.util.List;

/** One step of a script. {@code words} may contain references to captured values, such as {@code $lease}. */
sealed interface Step {

    /** Returns the step's name in the comparison output. */
    String title();

    /** Runs a command to completion and captures values from its output. */
    record Run(String title, List<String> words, String input, List<Capture> captures) implements Step {}

    /** Runs a command until it has printed {@code lines} lines, then stops it. */
    record RunUntil(String title, List<String> words, int lines) implements Step {}

    /** Starts a background command for later steps to interact with. */
    record Start(String title, String name, List<String> words) implements Step {}

    /** Types a line into a started command. */
    record Type(String title, String name, String line) implements Step {}

    /** Waits until a background command has printed {@code lines} lines. */
    record Await(String title, String name, int lines) implements Step {}

    /** Stops a background command and records all of its output. */
    record End(String title, String name) implements Step {}

    /** A value that is extracted from output and used in later commands, such as a server-chosen ID. */
    record Capture(String name, String pattern) {
        /** Parses a captured ID. It is hexadecimal if the pattern accepts {@code a-f}, and decimal otherwise. */
        long parseId(String digits) {
            return Long.parseUnsignedLong(digits, pattern.contains("a-f") ? 16 : 10);
        }
    }
}
