package dev.quoin.node.check;

import java.util.List;

/** The logic of one {@link NamedCheck}. An instance is confined to one agent, and may keep state between its runs. */
interface Check {
    /** Returns the current problems, or an empty list if the check passes. */
    List<Problem> run();
}
