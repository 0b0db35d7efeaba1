package dev.quoin.control.admission;

import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.core.cluster.KnownMember;
import java.util.List;

/**
 * The result of {@link AdmissionRules#decide}. A reason is one line for the operator, and no decision depends on it.
 */
public sealed interface Verdict {
    /** The process starts with the log that all initial members share. Others may have done so already. */
    record Found(MemberIdentity identity) implements Verdict {}

    /**
     * The process starts with the log that it has, which may be empty.
     *
     * @param others the other members, if the process has no member list
     * @param awaitsRestore whether the process must accept its first data only from a restored member
     */
    record Join(MemberIdentity identity, List<KnownMember> others, boolean awaitsRestore) implements Verdict {}

    /** The process must not start yet. */
    record Wait(Cause cause, String reason) implements Verdict {}

    /** The process must use no data that it has, and ask the leader for a member ID. */
    record Repair(String reason) implements Verdict {}

    /** The process must not start. */
    record Refuse(Cause cause, String reason) implements Verdict {}

    /** The causes of waiting and of a refusal. */
    enum Cause {
        NO_RESPONSE,
        NO_LEADER,
        REPAIR_PENDING,
        LOCAL_OBSTACLE,
        DUPLICATE_PROCESS,
        NOT_A_MEMBER,
        ALREADY_STARTED,
        OTHER_CLUSTER,
        OTHER_MEMBERS,
        OTHER_VERSION,
        OTHER_DATA
    }
}
