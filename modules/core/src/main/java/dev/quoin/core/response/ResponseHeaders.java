package dev.quoin.core.response;

import dev.quoin.core.wire.WireBuffer;
import dev.quoin.protocol.rpc.ResponseHeader;

/** Encodes the header of every response: cluster ID, member ID, revision and term. Thread-safe. */
public final class ResponseHeaders {
    private static final int CLUSTER_ID = 1;
    private static final int MEMBER_ID = 2;
    private static final int REVISION = 3;
    private static final int RAFT_TERM = 4;
    /** The maximum header size: four fields, each with a one-byte tag and a varint. */
    private static final int MAX_SIZE = 4 * 11;

    private final long clusterId;
    private final long memberId;
    private volatile long term;

    public ResponseHeaders(long clusterId, long memberId) {
        this.clusterId = clusterId;
        this.memberId = memberId;
    }

    /** Sets the term that headers carry from now on. */
    public void term(long newTerm) {
        term = newTerm;
    }

    /** Returns the term that headers carry now. */
    public long term() {
        return term;
    }

    /** Encodes a header. */
    public WireBuffer encode(long revision) {
        return new WireBuffer(MAX_SIZE)
                .varint(CLUSTER_ID, clusterId)
                .varint(MEMBER_ID, memberId)
                .varint(REVISION, revision)
                .varint(RAFT_TERM, term);
    }

    /** Builds a header message. */
    public ResponseHeader message(long revision) {
        return ResponseHeader.newBuilder()
                .setClusterId(clusterId)
                .setMemberId(memberId)
                .setRevision(revision)
                .setRaftTerm(term)
                .build();
    }
}
