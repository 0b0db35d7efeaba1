package dev.quoin.core.auth.rules;

/** Classifies a call by what a member can do with it while that member cannot follow the cluster. */
public enum CallKind {
    /** Concerns this member, and needs no quorum. */
    LOCAL,
    /** A read that needs no quorum, but must not miss a write that this member has acknowledged. */
    SERIALIZABLE,
    /** A read that the leader can serve, and that is safe to repeat. */
    READ,
    /** A request that the leader can serve, and that must reach it at most once. */
    WRITE,
    /** A write that carries a password, which must not cross a link without TLS. */
    SECRET,
    /** Needs the cluster, but is a stream, may wait indefinitely, or is about this member's leadership. */
    UNRELAYED;

    /** Returns true if this member cannot serve the call from its own state. */
    public boolean needsCluster() {
        return this != LOCAL && this != SERIALIZABLE;
    }

    public boolean isRead() {
        return this == SERIALIZABLE || this == READ;
    }
}
