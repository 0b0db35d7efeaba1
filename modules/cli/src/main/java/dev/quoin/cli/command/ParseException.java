package dev.quoin.cli.command;

/** Thrown if a command line cannot be parsed. */
public final class ParseException extends Exception {
    private static final long serialVersionUID = 1;

    private final transient Command command;

    ParseException(String message, Command command) {
        super(message, null, false, false);
        this.command = command;
    }

    /** Returns the selected command, so that the caller can print its usage. */
    public Command command() {
        return command;
    }
}
