package dev.quoin.transport.grpc.peer.dial;

/**
 * The alternative peer protocol (etcd's) by which a member may be reached. While the member uses this protocol, the
 * links for Quoin's native protocol are idle.
 */
public interface AlternativeProtocol {
    /** Returns true if the member is known to use this protocol. May be called on any thread. */
    boolean isInUse();

    /** Reports that the server at the member's URLs failed the native handshake. May be called on any thread. */
    void suspected();

    /**
     * Returns how long the member has been continuously reachable by this protocol, in nanoseconds, or -1 if it is not.
     */
    long activeNanos();
}
