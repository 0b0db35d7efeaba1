package dev.quoin.api.consensus;

/**
 * A committed entry to be applied to the state machine.
 *
 * @param index the log index
 * @param term the term in which it was proposed; 0 in an engine without terms
 * @param command the proposed bytes; empty for a new leader's no-op entry. The array must not be modified.
 */
public record Entry(long index, long term, byte[] command) {}
