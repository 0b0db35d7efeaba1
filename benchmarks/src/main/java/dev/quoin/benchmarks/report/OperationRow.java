package dev.quoin.benchmarks.report;

/**
 * The duration of a list, a batch of deletions or a compaction on a restored snapshot.
 *
 * @param round the round, or 0 for the operation that runs only once
 */
public record OperationRow(int round, String server, String operation, double millis) {}
