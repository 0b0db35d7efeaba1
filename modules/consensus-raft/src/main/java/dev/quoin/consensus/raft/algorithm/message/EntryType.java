package dev.quoin.consensus.raft.algorithm.message;

/** The kind of data in an entry. The codes match etcd's, on disk and on the wire. */
public enum EntryType {
    /** A state machine command. A new leader starts its term with an empty one. */
    NORMAL(0, "EntryNormal"),
    /** A change of one member, in etcd's older encoding. */
    CONF_CHANGE(1, "EntryConfChange"),
    /** A membership change for any number of members. An entry of this type without data ends a joint configuration. */
    CONF_CHANGE_V2(2, "EntryConfChangeV2");

    private final int code;
    private final String label;

    EntryType(int code, String label) {
        this.code = code;
        this.label = label;
    }

    /** Returns the stable code used in the encoded form. */
    public int code() {
        return code;
    }

    /**
     * Returns the type for a code.
     *
     * @throws IllegalArgumentException if the code is unknown
     */
    public static EntryType ofCode(int code) {
        return switch (code) {
            case 0 -> NORMAL;
            case 1 -> CONF_CHANGE;
            case 2 -> CONF_CHANGE_V2;
            default -> throw new IllegalArgumentException("unknown entry type " + code);
        };
    }

    /** Returns true if entries of this type change the membership. */
    public boolean changesMembership() {
        return this != NORMAL;
    }

    /** Returns etcd's name for this entry type. */
    @Override
    public String toString() {
        return label;
    }
}
