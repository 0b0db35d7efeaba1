package dev.quoin.consensus.sharedlog.runtime;

import java.util.ArrayList;
import java.util.List;

/**
 * The commands whose append had an unknown outcome, and that were still awaited after the log had been read to its end.
 * The log may store them at any later time, so the node can propose them again only in a later term. Runs on the engine
 * thread.
 */
final class MissingCommands {
    private final List<Proposal> commands = new ArrayList<>();

    void add(List<Proposal> failed) {
        commands.addAll(failed);
    }

    /** Returns true if a client waits for a command that only the end of the current term can settle. */
    boolean needNewTerm(long term) {
        commands.removeIf(
                command -> command.term() != term || !command.listener().wouldRepeat());
        return !commands.isEmpty();
    }
}
