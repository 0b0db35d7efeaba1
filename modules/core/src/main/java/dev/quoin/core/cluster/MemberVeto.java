package dev.quoin.core.cluster;

import dev.quoin.protocol.error.EtcdError;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The reasons for rejecting a membership change, each with etcd's log message and the error for the client. */
public enum MemberVeto {
    /** The ID was removed. It cannot be reused, because other members may still hold its votes. */
    ID_REMOVED("membership: ID removed", EtcdError.MEMBER_NOT_FOUND),
    /** A member with this ID exists. */
    ID_EXISTS("membership: ID exists", EtcdError.MEMBER_EXIST),
    /** No member has this ID. */
    ID_NOT_FOUND("membership: ID not found", EtcdError.MEMBER_NOT_FOUND),
    /** Another member has one of the peer URLs. */
    PEER_URL_EXISTS("membership: peerURL exists", EtcdError.PEER_URL_EXIST),
    /** A new member names no peer URL. */
    NO_PEER_URLS("membership: no peerURL", EtcdError.MEMBER_BAD_URLS),
    /** The member is already a voter. */
    NOT_LEARNER("membership: can only promote a learner member", EtcdError.MEMBER_NOT_LEARNER),
    /** The proposer's learner limit has been reached. */
    TOO_MANY_LEARNERS("membership: too many learner members in cluster", EtcdError.TOO_MANY_LEARNERS);

    private final String text;
    private final EtcdError error;

    MemberVeto(String text, EtcdError error) {
        this.text = text;
        this.error = error;
    }

    /** Returns the client error for the veto with this text. */
    public static EtcdError error(@Nullable String text) {
        return Arrays.stream(values())
                .filter(veto -> veto.text.equals(text))
                .findFirst()
                .map(MemberVeto::error)
                .orElse(EtcdError.UNHEALTHY);
    }

    /** Returns the log message. */
    public String text() {
        return text;
    }

    /** Returns the error for the client. */
    public EtcdError error() {
        return error;
    }
}
