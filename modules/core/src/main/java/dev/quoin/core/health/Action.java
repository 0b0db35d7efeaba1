package dev.quoin.core.health;

/** What a member does with a call. To drain a connection is to ask its client to prefer other members. */
public enum Action {
    SERVE,
    DRAIN_AND_SERVE,
    /** Passes the call to the leader if that is possible and necessary. Otherwise the call returns. */
    RELAY,
    /** Refuses the call in the way that makes its library repeat it on another member. */
    REFER,
    /** Like {@link #REFER}, but fails the call for good if the same attempt keeps returning to this member. */
    REFER_TWICE,
    /** Fails a call that only this member could serve. */
    FAIL,
    NO_LEADER,
    DRAIN_AND_NO_LEADER,
    /** Drains the connection, and ends the stream with "request timed out", after which clients resume it. */
    TIME_OUT,
    /** Ends the call with "server stopped", after which clients resume a stream. */
    STOP;

    /** Returns true if this member's own handler gets the call, or keeps it. */
    public boolean serves() {
        return this == SERVE || this == DRAIN_AND_SERVE;
    }
}
