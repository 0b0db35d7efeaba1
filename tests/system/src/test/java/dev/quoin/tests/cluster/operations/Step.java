package dev.quoin.tests.cluster.operations;

import java.util.Locale;

/** One action of an operator. Each machine has two addresses and two schemes, and a change selects the other one. */
record Step(Kind kind, int machine) {
    enum Kind {
        UPDATE_ADDRESS,
        UPDATE_SCHEME,
        ADD,
        REMOVE,
        /** Starts the spare machine, whether or not it was added. */
        JOIN,
        RESTART_WITH_ADDRESS,
        RESTART_WITH_SCHEME,
        RESTART_WITH_NAME,
        CRASH_AND_RESTART,
        /** Refuses new inbound peer connections. */
        BLOCK_NEW,
        /** Also closes the established inbound peer connections. */
        BLOCK_ALL,
        UNBLOCK
    }

    @Override
    public String toString() {
        return kind.name().toLowerCase(Locale.ROOT) + " m" + machine;
    }
}
