package dev.quoin.server.utl;

import dev.quoin.api.config.ConfigException;
import dev.quoin.cli.command.Salvage;
import dev.quoin.server.tool.ToolArguments;
import java.io.PrintStream;

/** Decides whether a tool continues although its result may lack acknowledged writes. */
record MissingWrites(PrintStream messages, boolean isAllowed) {
    /** The reason for a member whose log is in an external service. */
    static final String SHARED_LOG =
            "the shared log is not read, so only the member that was last stopped gracefully has them all";

    MissingWrites(ToolContext with, ToolArguments given) {
        this(with.messages(), Salvage.isAllowed(given.read()));
    }

    /**
     * Prints a warning if the operator has accepted the risk.
     *
     * @throws ConfigException otherwise
     */
    void report(String reason) {
        if (!isAllowed) {
            throw new ConfigException(Salvage.refusal(reason));
        }
        messages.println(Salvage.warning(reason));
    }
}
