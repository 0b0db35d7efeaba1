package dev.quoin.api.consensus;

/** The priority of a command. It does not affect ordering. An overloaded engine rejects low-priority commands first. */
public enum Priority {
    /** The engine refuses the command as soon as it is overloaded. */
    NORMAL,
    /**
     * The command relieves the cluster, for example by revoking leases or clearing an alarm. The engine keeps accepting
     * it for some time after it starts rejecting normal commands.
     */
    URGENT
}
