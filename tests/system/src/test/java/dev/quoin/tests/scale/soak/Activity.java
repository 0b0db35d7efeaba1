package dev.quoin.tests.scale.soak;

/** A part of the workload. The test fails unless each one succeeds in the second half of the run. */
enum Activity {
    PUT,
    GET,
    LIST,
    DELETE,
    TRANSACTION,
    WATCH_EVENT,
    LEASE_RENEWAL,
    LEASE_EXPIRY,
    LOCK,
    ORDERLY_DISCONNECT,
    CONNECTION_RESET,
    COMPACTION,
    BACKUP,
    ABANDONED_BACKUP,
    LEADER_TRANSFER,
    LEADER_PAUSE
}
