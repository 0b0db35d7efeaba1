package dev.quoin.consensus.raft.algorithm.trace;

/**
 * Receives a member's log lines. This interface keeps the algorithm independent of logging frameworks. A line is
 * formatted only if its level is {@link #enabled}. Nothing is logged during steady-state replication.
 */
public interface Tracer {
    /** A tracer that discards all lines. */
    Tracer NONE = new Tracer() {
        @Override
        public boolean enabled(Level level) {
            return false;
        }

        @Override
        public void trace(Level level, String line) {}
    };

    /** Returns true if the level is enabled. */
    boolean enabled(Level level);

    /**
     * Receives one line, without a terminator, on the thread that called the member. Must not call back into the
     * member.
     */
    void trace(Level level, String line);

    /** The severity of a line. */
    enum Level {
        /** A diagnostic detail. */
        DEBUG,
        /** A change of state. */
        INFO,
        /** An unusual event. */
        WARN,
        /** A refused operation. */
        ERROR,
        /** The member cannot continue; an {@link InvariantViolation} follows. */
        FATAL
    }
}
