package dev.quoin.cli.command;

/** The code that a command runs. */
@FunctionalInterface
public interface Action {

    /**
     * Runs the command.
     *
     * @throws ExitException to exit with a nonzero exit code
     */
    void run(Arguments arguments);
}
