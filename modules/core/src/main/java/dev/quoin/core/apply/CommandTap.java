package dev.quoin.core.apply;

/** Receives every command that the state machine applies. Called on the apply thread. Must not block. */
public interface CommandTap {
    /** A tap that ignores everything. */
    CommandTap NONE = new CommandTap() {
        @Override
        public void applied(long index, byte[] command, long revision) {}

        @Override
        public void stateReplaced() {}
    };

    /** Receives a command, and the store's revision after it. */
    void applied(long index, byte[] command, long revision);

    /** Called before a snapshot or a bump of the revision takes effect. The tap never sees the commands behind them. */
    void stateReplaced();
}
