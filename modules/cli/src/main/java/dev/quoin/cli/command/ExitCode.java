package dev.quoin.cli.command;

/** The exit codes of etcdctl. */
public final class ExitCode {
    /** The command failed. */
    public static final int ERROR = 1;

    /** The connection or authentication failed. */
    public static final int BAD_CONNECTION = 2;

    /** An interactive command received invalid input. */
    public static final int INVALID_INPUT = 3;

    /** A flag has a value that is not supported. */
    public static final int BAD_FEATURE = 4;

    /** A stream ended prematurely. */
    public static final int INTERRUPTED = 5;

    /** The arguments are invalid. */
    public static final int BAD_ARGUMENTS = 128;

    private ExitCode() {}
}
