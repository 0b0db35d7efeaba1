package dev.quoin.consensus.raft.algorithm;

/**
 * The state that a member does not persist.
 *
 * @param lead the ID of the known leader, or 0
 * @param role the member's role
 */
public record SoftState(long lead, Role role) {}
