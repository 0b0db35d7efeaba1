package dev.quoin.consensus.raft.algorithm.confchange;

/** Specifies whether a change uses a joint configuration, and how that configuration ends. The codes match etcd's. */
public enum Transition {
    /** Applies a single change directly, and several changes as {@link #JOINT_IMPLICIT}. */
    AUTO(0),
    /** Uses a joint configuration that the leader leaves automatically. */
    JOINT_IMPLICIT(1),
    /** Uses a joint configuration, which stays active until an empty change is proposed and applied. */
    JOINT_EXPLICIT(2);

    private final int code;

    Transition(int code) {
        this.code = code;
    }

    /** Returns the stable code used in the encoded form. */
    public int code() {
        return code;
    }

    /**
     * Returns the constant for a code.
     *
     * @throws ConfChangeException if the code is unknown
     */
    public static Transition ofCode(long code) {
        for (Transition transition : values()) {
            if (transition.code == code) {
                return transition;
            }
        }
        throw new ConfChangeException("unknown transition " + code);
    }
}
