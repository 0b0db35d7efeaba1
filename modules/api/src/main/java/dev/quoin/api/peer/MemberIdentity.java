package dev.quoin.api.peer;

/**
 * The identity of a member. The member's log records this identity, and cannot be opened with a different one.
 *
 * @param clusterId the cluster ID, never 0
 * @param memberId the member ID, never 0
 */
public record MemberIdentity(long clusterId, long memberId) {}
