package dev.quoin.junit.consensus;

/** A fault that the kit injects into a member, or the end of one. */
enum Fault {
    KILL,
    STOP,
    START,
    PARTITION,
    RECONNECT,
    STALL_STATE_MACHINE,
    RESUME_STATE_MACHINE
}
