package dev.quoin.core.peer;

import dev.quoin.core.history.HistorySummary;

/**
 * The identity and the history of a process, which it sends in each greeting and each report.
 *
 * @param processId a random number, which tells two processes with one data directory ID apart
 * @param objectsTo the process of the receiver's member whose history the sender's contradicts, or 0
 */
record Claim(long directoryId, long processId, long objectsTo, HistorySummary history) {}
