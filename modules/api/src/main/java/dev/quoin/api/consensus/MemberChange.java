package dev.quoin.api.consensus;

/**
 * A membership change that affects one member.
 *
 * @param kind the kind of change
 * @param memberId the affected member
 * @param context bytes that are opaque to the engine; every state machine receives them with the change
 */
public record MemberChange(Kind kind, long memberId, byte[] context) {
    /** The kinds of change. */
    public enum Kind {
        /** Adds a voter. With an empty context, promotes a learner. */
        ADD_VOTER,
        /** Adds a member without a vote. */
        ADD_LEARNER,
        /** Removes a member. The removed member stops itself once it has applied the change. */
        REMOVE,
        /** Changes the context only, for example the member's URLs. */
        UPDATE
    }
}
