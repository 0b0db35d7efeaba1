package dev.quoin.tests.harness;

import java.nio.charset.StandardCharsets;

/**
 * The result of a finished command.
 *
 * @param exitCode the exit code, or 128 plus the signal number if a signal ended the command
 * @param output the standard output, as bytes because it can be binary
 * @param errors the standard error output
 */
public record CommandResult(int exitCode, byte[] output, String errors) {

    /** Returns the standard output as text. */
    public String text() {
        return new String(output, StandardCharsets.UTF_8);
    }

    /**
     * Asserts that the command succeeded, and returns this result.
     *
     * @throws AssertionError with the command's output, if it failed
     */
    public CommandResult expectSuccess() {
        if (exitCode != 0) {
            throw new AssertionError("exit code " + exitCode + "\n" + text() + errors);
        }
        return this;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof CommandResult that
                && exitCode == that.exitCode
                && java.util.Arrays.equals(output, that.output)
                && errors.equals(that.errors);
    }

    @Override
    public int hashCode() {
        return exitCode * 31 + java.util.Arrays.hashCode(output) * 31 + errors.hashCode();
    }

    @Override
    public String toString() {
        return "exit code " + exitCode + "\n" + text() + errors;
    }
}
