package dev.quoin.ctl.command.cluster;

import dev.quoin.cli.command.Arguments;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.text.GoNumber;

/** Parses member IDs from the command line. */
final class Ids {
    private Ids() {}

    /** Parses the only argument as a hexadecimal member ID. */
    static long member(Arguments arguments) {
        arguments.expect(1, 1, "member ID is not provided");
        try {
            return GoNumber.parseUint(arguments.word(0), 16);
        } catch (GoNumber.SyntaxException e) {
            throw ExitException.badArguments("bad member ID arg (" + e.getMessage() + "), expecting ID in Hex");
        }
    }
}
