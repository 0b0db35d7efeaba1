package dev.quoin.core.cluster;

import com.google.protobuf.UnknownFieldSet;
import dev.quoin.core.wire.PrivateFields;
import dev.quoin.protocol.rpc.Member;

/**
 * The maximum number of learners. A member that proposes to add a learner includes its own configured limit in the
 * proposal. All members therefore reach the same decision, even if their configurations differ. The limit is encoded in
 * an extra field that etcd's {@code Member} message does not define.
 */
public final class LearnerLimit {
    private LearnerLimit() {}

    /** Returns the learner with the proposer's limit attached. */
    public static Member with(Member learner, int limit) {
        return PrivateFields.varint(learner.toBuilder(), limit).build();
    }

    /** Returns true if the learner carries a limit. */
    static boolean isIn(Member learner) {
        return PrivateFields.isIn(learner);
    }

    /** Returns the limit, or {@link Long#MAX_VALUE} if the learner carries none. */
    static long of(Member learner) {
        return PrivateFields.varint(learner, Long.MAX_VALUE);
    }

    /** Returns the member without the limit, as it is stored. */
    static Member without(Member learner) {
        return learner.toBuilder()
                .setUnknownFields(UnknownFieldSet.getDefaultInstance())
                .build();
    }
}
