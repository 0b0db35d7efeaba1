package dev.quoin.api.consensus;

/**
 * The end of a member's own log, and the part of it that the member can never lose.
 *
 * <p>The last index and term MUST be at least every durable index and term that this member has returned, also before a
 * crash. Peers take a log that breaks this rule for a copy or a rollback, and refuse the member.
 *
 * @param lastIndex the index of the last entry, which need not be durable
 * @param lastTerm the term of that entry
 * @param durableIndex an index up to which the log is both committed and durable on this member; may lag, or be 0
 * @param durableTerm the term of that entry
 */
public record LogExtent(long lastIndex, long lastTerm, long durableIndex, long durableTerm) {}
