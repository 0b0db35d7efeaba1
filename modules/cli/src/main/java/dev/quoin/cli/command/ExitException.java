package dev.quoin.cli.command;

import org.jspecify.annotations.Nullable;

/** Ends a command with an exit code and an optional message for standard error. */
public final class ExitException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int code;
    private final @Nullable String text;

    private final boolean usage;

    private ExitException(int code, @Nullable String text, boolean usage) {
        super(text, null, false, false);
        this.code = code;
        this.text = text;
        this.usage = usage;
    }

    /**
     * Creates an exception with an exit code and a message. The message is a byte string, with one character per byte.
     */
    public static ExitException of(int code, String text) {
        return new ExitException(code, text, false);
    }

    /** Creates an exception for invalid arguments. */
    public static ExitException badArguments(String text) {
        return of(ExitCode.BAD_ARGUMENTS, text);
    }

    /** Creates an exception for an invalid command line. The command's usage is printed after the message. */
    public static ExitException withUsage(String text) {
        return new ExitException(ExitCode.ERROR, text, true);
    }

    /** Creates an exception that exits without printing a message. */
    public static ExitException silent(int code) {
        return new ExitException(code, null, false);
    }

    boolean showsUsage() {
        return usage;
    }

    /** Returns the exit code. */
    public int code() {
        return code;
    }

    /** Returns the message, or null if there is none. */
    public @Nullable String text() {
        return text;
    }
}
