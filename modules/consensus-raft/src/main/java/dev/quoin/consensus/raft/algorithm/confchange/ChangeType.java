package dev.quoin.consensus.raft.algorithm.confchange;

/** The kind of change to one member. The codes match etcd's. */
public enum ChangeType {
    /** Adds a voter or promotes a learner. */
    ADD_NODE(0, 'v'),
    /** Removes the member. */
    REMOVE_NODE(1, 'r'),
    /** Updates a member without changing its role. The new information is in the context of the {@link ConfChange}. */
    UPDATE_NODE(2, 'u'),
    /** Adds a learner or demotes a voter. */
    ADD_LEARNER_NODE(3, 'l');

    private final int code;
    private final char letter;

    ChangeType(int code, char letter) {
        this.code = code;
        this.letter = letter;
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
    public static ChangeType ofCode(long code) {
        for (ChangeType type : values()) {
            if (type.code == code) {
                return type;
            }
        }
        throw new ConfChangeException("unknown membership change type " + code);
    }

    /** Returns the letter that precedes the member ID in etcd's short form, such as {@code v} in {@code v1 l2}. */
    public char letter() {
        return letter;
    }
}
