package dev.quoin.core.cluster;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.api.consensus.MemberChange;
import dev.quoin.api.consensus.MemberChange.Kind;
import dev.quoin.protocol.rpc.Member;
import java.io.IOException;

/**
 * Encodes the context of a membership change in the log. The format depends on the {@link StateRules} in force. Under
 * etcd's rules, the context is etcd's JSON. Under the legacy rules, it is the encoded {@code Member} message, or empty
 * for a promotion. The first byte distinguishes the formats, so an entry keeps its meaning when the rules change.
 */
public final class ChangeContext {
    private static final byte JSON = '{';
    private static final byte[] NOTHING = new byte[0];

    private ChangeContext() {}

    /**
     * Creates a change other than a promotion.
     *
     * @param member the member after the change; a learner may carry a {@link LearnerLimit}
     * @param json whether the state is under etcd's rules
     */
    public static MemberChange change(Kind kind, Member member, boolean json) {
        return new MemberChange(kind, member.getID(), json ? json(kind, member) : member.toByteArray());
    }

    /** Creates the change that promotes a learner to a voter. */
    public static MemberChange promotion(long id, boolean json) {
        byte[] context =
                json ? EtcdJson.memberChange(Member.newBuilder().setID(id).build(), true) : NOTHING;
        return new MemberChange(Kind.ADD_VOTER, id, context);
    }

    private static byte[] json(Kind kind, Member member) {
        return kind == Kind.ADD_LEARNER && LearnerLimit.isIn(member)
                ? EtcdJson.learnerAddition(member, LearnerLimit.of(member))
                : EtcdJson.memberChange(member, false);
    }

    private static boolean isJson(MemberChange change) {
        return change.context().length > 0 && change.context()[0] == JSON;
    }

    /** Returns true if the change promotes a learner. */
    static boolean promotes(MemberChange change) {
        return change.kind() == Kind.ADD_VOTER
                && (isJson(change) ? EtcdJson.promotes(change.context()) : change.context().length == 0);
    }

    /**
     * Returns the learner limit that a change carries. If the change carries no limit, the result depends on the
     * change's format. For etcd's JSON format, the result is {@code ownLimit}. For the legacy format, the number of
     * learners is unlimited.
     */
    static long maxLearners(MemberChange change, Member member, long ownLimit) {
        return isJson(change) ? EtcdJson.learnerLimit(change.context(), ownLimit) : LearnerLimit.of(member);
    }

    /**
     * Decodes the member that a change refers to. The member has no name yet; it gets one when it publishes its
     * attributes.
     *
     * @throws InvalidProtocolBufferException if the context is malformed
     */
    public static Member member(MemberChange change) throws InvalidProtocolBufferException {
        if (!isJson(change)) {
            return Member.parseFrom(change.context()).toBuilder()
                    .setID(change.memberId())
                    .build();
        }
        try {
            return EtcdJson.member(change.memberId(), change.context()).toBuilder()
                    .clearName()
                    .build();
        } catch (IllegalArgumentException e) {
            throw new InvalidProtocolBufferException(new IOException(e.getMessage(), e));
        }
    }

    /**
     * Returns the context in etcd's format.
     *
     * @throws InvalidProtocolBufferException if the context is malformed
     */
    public static byte[] forEtcd(MemberChange change) throws InvalidProtocolBufferException {
        if (change.kind() == Kind.REMOVE) {
            return NOTHING;
        }
        if (isJson(change)) {
            return change.context();
        }
        Member member = member(change).toBuilder()
                .setIsLearner(change.kind() == Kind.ADD_LEARNER)
                .build();
        return EtcdJson.memberChange(member, promotes(change));
    }
}
